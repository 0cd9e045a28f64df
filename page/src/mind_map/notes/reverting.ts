// Takes back one change of a note, and keeps what others have written since.

import { simpleDiffString } from "lib0/diff";
import { withKeys } from "./identity.ts";
import { changedTo, changesOf, docOf, type Rewrite, rewritten, shapesOf } from "./rewriting.ts";
import { type Structure, structureOf } from "./structure.ts";

/** Returns null if others have changed the same topics. */
export function reverted(step: Rewrite, now: Structure): Rewrite | null {
  const exact = step.changes.invert(docOf(step.before.text));
  const byTopics = step.inverse && rewritten(now, step.inverse);
  const inverse = byTopics?.inverse ?? null;
  if (now.text === step.after.text && now.title === step.before.title) {
    return { before: now, after: step.before, changes: exact, inverse };
  }
  const { index, remove, insert } = simpleDiffString(step.after.text, now.text);
  if (exact.touchesRange(index, index + remove)) {
    return byTopics;
  }
  const changes = exact.map(
    changesOf(step.after.text, [{ from: index, to: index + remove, insert }]),
  );
  const after =
    step.inverse === null
      ? withKeys(structureOf(changes.apply(docOf(now.text)).toString(), now.title), now)
      : byTopics && changedTo(now, changes, shapesOf(byTopics.after));
  return after ? { before: now, after, changes, inverse } : byTopics;
}
