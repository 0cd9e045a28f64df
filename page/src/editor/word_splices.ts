// Compares two texts word by word. This loads nothing of CodeMirror.

import { diff } from "lib0/diff/patience";

const LINES = /[^\n]*\n|[^\n]+/g;
const WORDS = /[\p{L}\p{M}\p{N}]+|./gsu;
/** Longer passages that differ are not compared word by word, which could take seconds. */
const MOST_LETTERS = 20_000;

interface Splice {
  from: number;
  to: number;
  insert: string;
}

/** Returns the splices that turn `before` into `after`: by lines, and within those by words. */
export function wordSplices(before: string, after: string): Splice[] {
  return splicesOf(before, after, LINES, 0).flatMap((each) =>
    each.to - each.from + each.insert.length > MOST_LETTERS
      ? each
      : splicesOf(before.slice(each.from, each.to), each.insert, WORDS, each.from),
  );
}

function splicesOf(before: string, after: string, unit: RegExp, start: number): Splice[] {
  const parts = before.match(unit) ?? [];
  let [passed, from] = [0, start];
  return diff(parts, after.match(unit) ?? []).map(({ index, remove, insert }) => {
    from += parts.slice(passed, index).join("").length;
    passed = index;
    return { from, to: from + remove.join("").length, insert: insert.join("") };
  });
}
