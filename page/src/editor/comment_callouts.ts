// Finds the `> [!comment]` callouts of a text, which outsiders must not get.
//
// It reads lines, not the parser's quotes, so that it also finds a callout that was typed below
// another quote, in HTML, or too far indented. The daemon does the same in `comment_callouts.py`;
// `tests/vectors/comments.json` holds the two together.

import type { Text } from "@codemirror/state";
import type { Span } from "./places.ts";

export const COMMENT_TYPE = /\[! *comment *[\]|]/i;
const OPENING = new RegExp(
  String.raw`^((?:[ \t>]|[-*+](?=\s)|\d{1,9}[.)](?=\s))*)>[ \t]*${COMMENT_TYPE.source}`,
  "i",
);
const QUOTE_MARKS = /^[ \t>]*/;
const BLOCK_START = /^(?:(?:[-*+]|\d{1,9}[.)]|#{1,6})(?:\s|$)|```|~~~|%%|\$\$|<!--|[-*_ ]{3,}$)/;
const BLANK = /^[\s>]*$/;
const NESTED = /^[\s>]*[ \t]{2}>|^[ \t]+>/;
const ITEM = /^[\s>]*(?:[-*+]|\d{1,9}[.)])\s/;
const CODE_INDENT = 4;

/** Whether a text that begins with a quote begins with a comment. */
export function opensComment(quote: string): boolean {
  return OPENING.exec(quote)?.[1] === "";
}

/** Returns what to remove from `doc` for each comment. `fenced` has the line numbers of fenced code. */
export function commentCallouts(doc: Text, fenced: ReadonlySet<number>): Span[] {
  const found: Span[] = [];
  for (let at = 1; at <= doc.lines;) {
    const first = at++;
    const before = fenced.has(first) ? undefined : OPENING.exec(doc.line(first).text)?.[1];
    if (before === undefined) {
      continue;
    }
    const [depth, column] = [depthOf(before) + 1, widthOf(before)];
    for (let isInParagraph = true; at <= doc.lines; at++) {
      const line = doc.line(at).text.replace(/\r$/, "");
      const [marks = ""] = QUOTE_MARKS.exec(line) ?? [];
      const rest = line.slice(marks.length);
      const isText = widthOf(marks) >= column + CODE_INDENT || !BLOCK_START.test(rest);
      const isLazy = isInParagraph && rest !== "" && isText;
      if (depthOf(marks) < depth && !isLazy) {
        break;
      }
      isInParagraph = rest !== "" && !fenced.has(at);
    }
    found.push(withBlankLine(doc, first, at - 1));
  }
  return found;
}

/** Returns the lines of a comment, with the blank line that was added for it. */
export function withBlankLine(doc: Text, first: number, last: number): Span {
  const below = last < doc.lines ? doc.line(last + 1).text : "";
  const isInList = NESTED.test(doc.line(first).text) && ITEM.test(below);
  const isSpare = BLANK.test(below) || isInList;
  const top = first > 1 && isSpare && BLANK.test(doc.line(first - 1).text) ? first - 1 : first;
  const bottom = first === 1 && last < doc.lines && BLANK.test(below) ? last + 1 : last;
  const { from } = doc.line(top);
  if (bottom < doc.lines) {
    return { from, to: doc.line(bottom + 1).from };
  }
  const [lineEnd = ""] = /\r?\n$/.exec(doc.sliceString(Math.max(0, from - 2), from)) ?? [];
  return { from: from - lineEnd.length, to: doc.length };
}

function depthOf(marks: string): number {
  return marks.split(">").length - 1;
}

function widthOf(marks: string): number {
  return marks.replaceAll("\t", " ".repeat(CODE_INDENT)).length;
}
