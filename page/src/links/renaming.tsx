// Gives a thought another name, and its file, too. Without a file, it asks whether the links shall follow.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { VaultNode, NodeRef } from "../api/space.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { attempt } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { fileNameOf, nameOf } from "../shell/reading.ts";
import { tellUndoable } from "../shell/undo.ts";
import { texts } from "../texts/texts.ts";
import { rename as renameFile } from "../tree/moves.ts";
import { linkTexts } from "./texts.ts";

type Named = Pick<VaultNode, "space" | "key" | "label" | "type" | "source">;

/** Returns a function that renames a thought, and the question that it may ask. */
export function useRenaming(): [rename: (node: Named, label: string) => Promise<void>, question: VNode | null] {
  const [asked, setAsked] = useState<{ node: Named; label: string; count: number } | null>(null);
  const rename = async (node: Named, label: string) => {
    const { space, key, type, source } = node;
    const hasFile = source && (type === "file" || fileNameOf(node) !== undefined);
    if (hasFile) {
      return renameFile({ space, key, path: `${source.name}/${source.item}` }, label);
    }
    const body = { label, dry_run: true };
    const planned = await ask("POST /v1/nodes/{key}/relabel", { space, path: { key: node.key }, body });
    if (planned.texts === 0) {
      await relabel(node, label, true);
    } else {
      setAsked({ node, label, count: planned.texts });
    }
  };
  if (asked === null) {
    return [rename, null];
  }
  const answer = (links: boolean) => {
    setAsked(null);
    return attempt(() => relabel(asked.node, asked.label, links));
  };
  const question = (
    <Dialog title={linkTexts.changeLinks} onClose={() => answer(false)}>
      <p class="soft">
        {linkTexts.oldName(asked.count, nameOf(asked.node))} {linkTexts.whatStays}
      </p>
      <div class="dialog-ways links-ways">
        <Button kind="main" onClick={() => answer(true)}>
          {linkTexts.change}
        </Button>
        <Button onClick={() => answer(false)}>{linkTexts.leave}</Button>
      </div>
    </Dialog>
  );
  return [rename, question];
}

async function relabel({ space, key }: NodeRef, label: string, links: boolean): Promise<void> {
  const done = await ask("POST /v1/nodes/{key}/relabel", { space, path: { key }, body: { label, links } });
  await tellUndoable(space, done.texts === 0 ? texts.thought.renamed : linkTexts.renamed(done.texts));
}
