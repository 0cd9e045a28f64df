// Whether a block runs from the left or from the right.
//
// `dir="auto"` cannot tell: it sees one line of the editor, and takes `[x]` or `[!note]` for words.

export type Direction = "ltr" | "rtl";

const MARKS = /\[(?:[xX]|![\w-]+|\^[^\s\]]+)\]|!\[\[[^\]\n]*\]\]|\[\[[^\]|\n]*\||\]\([^)\n]*\)/g;
const RIGHT_TO_LEFT =
  /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufeff\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;
/** The first letter is among so many characters, as a rule. */
export const DIRECTION_REACH = 1000;

/** Returns the direction of the first letter that is read in some Markdown, or null without one. */
export function directionOf(markdown: string): Direction | null {
  const [letter] = /\p{L}/u.exec(markdown.slice(0, DIRECTION_REACH).replace(MARKS, "")) ?? [];
  return letter === undefined ? null : RIGHT_TO_LEFT.test(letter) ? "rtl" : "ltr";
}
