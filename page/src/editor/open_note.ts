// The editor of the note that is open, and what the menu and the palette do with it.

import { signal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { VaultNode } from "../api/space.ts";
import { download } from "../shell/download.ts";
import { loadPart } from "../shell/loading.ts";
import type { MenuEntry } from "../shell/menu.tsx";
import { tell } from "../shell/notice.tsx";
import { nameOf } from "../shell/reading.ts";
import { allStored } from "../shell/saving.tsx";
import { texts } from "../texts/texts.ts";
import type { OpenEditor } from "./editor.ts";
import type { Printer } from "./rendering/printing.ts";

const MOST_LETTERS = 60; // of the name of a file

/** The menu of the open note, which the palette offers, too. */
export const noteActions = signal<readonly MenuEntry[]>([]);

/** Null until the editor of the open note is there. */
const printer = signal<Printer | null>(null);

/** Lets the browser print this note, as long as it is open. */
export function usePrinter(editor: OpenEditor | null, node: VaultNode | null): void {
  const newest = useRef(node);
  newest.current = node ?? newest.current;
  useLayoutEffect(() => {
    const ending = new AbortController();
    const own = editor?.printer(() => newest.current as VaultNode, ending.signal) ?? null;
    printer.value = own ?? printer.peek();
    return () => {
      ending.abort();
      printer.value = printer.peek() === own ? null : printer.peek(); // the other pane may have taken over
    };
  }, [editor]);
}

/** Returns the commands that print or save the open note. */
export function outputCommands(node: VaultNode) {
  const ready = printer.value;
  return [
    { name: texts.note.print, isDisabled: ready === null, run: () => ready?.print() },
    { name: texts.note.saveMarkdown, run: () => saveMarkdown(node) },
    {
      name: texts.note.saveHtml,
      isDisabled: ready === null,
      run: () => ready && saveHtml(node, ready),
    },
  ];
}

export async function saveMarkdown({ space, key }: VaultNode): Promise<void> {
  if (await allStored()) {
    const { name, text } = await ask("GET /v1/nodes/{key}/markdown", { space, path: { key } });
    download(new Blob([text], { type: "text/markdown" }), name);
  } else {
    tell(texts.note.notStored);
  }
}

async function saveHtml(node: VaultNode, ready: Printer): Promise<void> {
  const { htmlFileOf } = await loadPart(() => import("./html_file.ts"));
  const title = nameOf(node);
  const name = [...title].slice(0, MOST_LETTERS).join("").trim();
  download(await htmlFileOf(await ready.render(), title), `${name}.html`);
}
