// Asks an author whether they agree with the label of the node that their thought has entered.

import { ask } from "../api/client.ts";
import type { AskedText, CircleDocument } from "../api/schema.ts";
import { CircleQuestion } from "./question.tsx";
import { Dialog } from "../shell/dialogs.tsx";
import { Button } from "../shell/pieces.tsx";
import { Answers, VotedBody } from "./voting.tsx";
import { words } from "./words.ts";

/** Returns the label of the node in which an own contribution is, unless the person has voted on it. */
export async function labelToAsk(id: string, contribution: string): Promise<AskedText | null> {
  const { items } = await ask("GET /v1/circles/{id}/contributions", { path: { id }, query: { limit: 1000 } });
  const key = items.find((each) => each.id === contribution)?.consensus;
  const node = key ? await ask("GET /v1/circles/{id}/consensus/{key}", { path: { id, key } }) : null;
  if (!node?.label_id || node.vote !== null) {
    return null;
  }
  const post = await ask("GET /v1/circles/{id}/posts/{post}", { path: { id, post: node.label_id } });
  return { id: post.id, text: post.title, by_guest: false, body: post.text ?? post.excerpt };
}

export function AskLabel({ circle, label, onClose }: { circle: CircleDocument; label: AskedText; onClose: () => void }) {
  return (
    <Dialog title={words.askTitle} onClose={onClose}>
      <CircleQuestion circle={circle} />
      <p>{words.askLabel}</p>
      <blockquote class="tell-text" dir="auto">
        {label.text}
      </blockquote>
      <VotedBody of={label} />
      <p class="faint">{words.seen}</p>
      <div class="dialog-ways">
        <Button onClick={onClose}>{words.sayNothing}</Button>
        <Answers circle={circle.id} of={label} onDone={onClose} />
      </div>
    </Dialog>
  );
}
