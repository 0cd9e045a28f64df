// Fits pasted text into its place: a table's cell, or a line that has other words.

/** The converter escapes these signs in prose, so they do begin blocks. */
const MARK = /^(?:#{1,6}|[-*+](?: \[.\])?|\d+[.)]|>) /;
const CLOSED_BLOCK = /^(?:```|\|.*\|$|---$)/;
const EMPTY_ITEM = /^[\s>]*(?:[-*+]|\d+[.)]) (?:\[.\] )?$/;

/** Returns a text as one line without bars that would end a cell. */
export function cellText(text: string): string {
  const lines = text.split("\n").filter((line) => line.trim() !== "" || line === text);
  const joined = lines
    .map((line, at) => (at < lines.length - 1 ? line.trimEnd() : line))
    .join("<br>");
  // A last backslash would escape the bar after it.
  return joined.replace(/\\.?|\|/gs, (sign) => (sign.length === 1 ? `\\${sign}` : sign));
}

/** The text of a line before and after a paste. */
export interface Neighbours {
  before: string;
  after: string;
}

/** Returns converted Markdown with the blanks or empty lines that part it from its neighbours. */
export function fitted(markdown: string, plain: string, { before, after }: Neighbours): string {
  const lastLine = markdown.slice(markdown.lastIndexOf("\n") + 1);
  const [followsWords, precedesWords] = [before.trim() !== "", after.trim() !== ""];
  // A browser wraps even one copied word in its heading or list item.
  const losesMark = followsWords && (lastLine === markdown || EMPTY_ITEM.test(before));
  const text = losesMark ? markdown.replace(MARK, "") : markdown;
  const [firstLine = ""] = text.split("\n", 1);
  const opensBlock = MARK.test(firstLine) || CLOSED_BLOCK.test(firstLine);
  const start = followsWords && opensBlock ? "\n\n" : plain.startsWith(" ") && before ? " " : "";
  if (CLOSED_BLOCK.test(lastLine)) {
    return start + text + (precedesWords ? "\n\n" : "\n");
  }
  return start + text + (plain.endsWith(" ") ? " " : "");
}
