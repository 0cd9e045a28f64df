// Gives a Yjs text another content, by one small change, so that the caret stays.

import { simpleDiffString } from "lib0/diff";
import type { Text } from "yjs";

export function replaceText(text: Text, content: string, origin: unknown): void {
  const { index, remove, insert } = simpleDiffString(text.toString(), content);
  // Not `applyDelta`, which throws if it deletes nothing from an empty text.
  text.doc?.transact(() => {
    text.delete(index, remove);
    text.insert(index, insert);
  }, origin);
}
