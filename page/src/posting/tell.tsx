// Asks before a thought leaves for a circle, and shows exactly what leaves.

import { useRef, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { AskedText, CircleDocument, NodeDocument } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { AskLabel, labelToAsk } from "../opinions/label.tsx";
import { askToPost } from "../actions/asking.ts";
import { PostedNote } from "./posted_note.tsx";
import { words as posting } from "./texts.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { tell } from "../shell/notice.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { moderation } from "../opinions/moderation_texts.ts";
import { CircleQuestion } from "../opinions/question.tsx";

interface TellProps {
  node: NodeDocument;
  circle: CircleDocument;
  /** Called when it was told, and when it stays here. */
  onClose: () => void;
}

export function Tell({ node, circle, onClose }: TellProps) {
  const given = { path: { id: circle.id }, query: { key: node.key } };
  const { value, problem } = useAnswer("GET /v1/circles/{id}/note-posts", given);
  // The first answer decides. A later one has the post that this dialog has just made.
  const wasPosted = useRef<boolean | null>(null);
  if (value ?? problem) {
    wasPosted.current ??= value?.items.some(({ heading }) => heading === null) ?? false;
  }
  if (value && wasPosted.current) {
    return <PostedNote of={node.key} circle={circle} posts={value.items} onClose={onClose} />;
  }
  return wasPosted.current === false && <FirstPost node={node} circle={circle} onClose={onClose} />;
}

function FirstPost({ node, circle, onClose }: TellProps) {
  const path = { id: circle.id, key: node.key };
  const { value: preview, problem } = useAnswer("GET /v1/circles/{id}/preview/{key}", { path });
  const [label, setLabel] = useState<AskedText | null>(null);
  const publish = async () => {
    const headers = { "If-Match": preview?.id ?? "" }; // a phone may publish only what it has shown
    const { contribution } = await ask("PUT /v1/circles/{id}/contributions/{key}", { path, headers });
    tell(texts.tell.done(circle.name), {
      name: texts.circles.takeBack,
      run: () => ask("POST /v1/circles/{id}/note-posts/withdraw", { path: { id: circle.id }, body: { ids: [contribution.id] } }),
    });
    const asked = await labelToAsk(circle.id, contribution.id).catch(() => null); // it is told in any case
    return asked === null ? onClose() : setLabel(asked);
  };
  const addExcerpt = () => {
    onClose();
    askToPost({ circle: circle.id, notes: { keys: [node.key] }, extent: "beginning" });
  };
  if (label !== null) {
    return <AskLabel key="label" circle={circle} label={label} onClose={onClose} />;
  }
  return (
    <Dialog title={texts.tell.title(circle.name)} onClose={onClose}>
      <CircleQuestion circle={circle} />
      <ErrorLine problem={problem} />
      {preview && (
        <>
          <blockquote class="tell-text" dir="auto">
            {preview.text}
          </blockquote>
          <Readers circle={circle} />
        </>
      )}
      <div class="dialog-ways">
        <Button onClick={onClose}>{texts.tell.keepHere}</Button>
        {node.body && <Button onClick={addExcerpt}>{posting.addExcerpt}</Button>}
        <Button kind="others" disabled={preview === null} onClick={publish}>
          {texts.tell.publish}
        </Button>
      </div>
    </Dialog>
  );
}

/** Names everybody who can read a post. */
export function Readers({ circle }: { circle: CircleDocument }) {
  return (
    <>
      <p>{texts.tell.who(circle.counts.members - 1)}</p>
      {circle.reader && <p>{texts.circles.health.open(circle.reader.address)}</p>}
      {circle.reader?.on_map && <p>{texts.map.onMap}</p>}
      <p class="faint">{texts.tell.more(circle.alias)}</p>
      {circle.has_guests && <p>{moderation.hasGuests}</p>}
      <p class="faint">{texts.tell.forgotten}</p>
    </>
  );
}
