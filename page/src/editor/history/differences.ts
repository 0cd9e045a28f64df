// Finds how a text has changed while nobody watched it.

import { ChangeSet, type Text } from "@codemirror/state";
import { simpleDiffString } from "lib0/diff";
import { wordSplices } from "../word_splices.ts";

/** Returns the changes that make `after` of `before`: by lines, and in those by words. */
export function differences(before: Text, after: Text): ChangeSet {
  const old = before.toString();
  const splices = wordSplices(old, after.toString()).map(({ from, to, insert }) => {
    const least = simpleDiffString(old.slice(from, to), insert);
    const start = from + least.index;
    return { from: start, to: start + least.remove, insert: least.insert };
  });
  return ChangeSet.of(splices, before.length, "\n");
}
