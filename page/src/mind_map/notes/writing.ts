// Writes a branch for another place in a note, in the style of that note.

import {
  type Entry,
  innerMargin,
  isBlank,
  linesIn,
  nextLine,
  OF_LOGSEQ,
  type Prefix,
  type Structure,
  structureOf,
  widthOf,
  withMargin,
  withoutMargin,
} from "./structure.ts";

export const DEEPEST_HEADING = 6;

/** An entry with the text that it is in. */
export interface Branch {
  text: string;
  entry: Entry;
}

export interface ListStyle {
  bullet: string;
  indent: string;
}

/** Without a list in the note, it is Obsidian's. */
export function styleOf({ entries }: Structure): ListStyle {
  const nested = entries.find(
    ({ level, parent, margin, isInText }) =>
      level === 0 &&
      parent?.level === 0 &&
      !isInText &&
      !margin.includes(">") &&
      margin.startsWith(parent.margin),
  );
  return {
    bullet: entries.find(({ marker }) => /^[-*+]/.test(marker))?.marker ?? "- ",
    indent: nested?.margin.slice(nested.parent?.margin.length) ?? "\t",
  };
}

/** Returns the margin of the items below a topic. */
export function marginBelow(parent: Prefix, { indent }: ListStyle): string {
  const [inner, indented] = [innerMargin(parent), parent.margin + indent];
  const beyond = widthOf(indented) - widthOf(inner);
  return parent.level === 0 && beyond >= 0 && beyond < 4 ? indented : inner;
}

/** Returns a label as one line that begins no list, heading or other block. */
export function safeLabel(typed: string): string {
  const label = typed.trim().replace(/\s*[\n\r\u2028\u2029]\s*/g, " ");
  if (/^\p{L}/u.test(label)) {
    return OF_LOGSEQ.test(label) ? label.replace("::", "\\::") : label;
  }
  const [, first, second] = structureOf(`- ${label}\n  - x\n`, "").entries;
  return first?.label === label && second?.label === "x" ? label : label.replace(/^\d*/, "$&\\");
}

/** Returns the lines of a branch whose first line has a prefix. */
export function linesOf(branch: Branch, prefix: Prefix, style: ListStyle): string[] {
  const { text, entry } = branch;
  const { level, margin, marker } = prefix;
  const [first = "", ...others] = linesIn(text, entry.from, entry.to);
  const head = margin + marker + first.slice(entry.margin.length + entry.marker.length);
  if (canShift(entry, prefix, others)) {
    const shifted = (line: string) => withMargin(line.slice(entry.margin.length), margin);
    return [head, ...(margin === entry.margin ? others : others.map(shifted))];
  }
  if (level === 0 && entry.level === 0) {
    return [head, ...contentOf(branch, prefix, style, nextLine(text, entry.from))];
  }
  const label = entry.label.replace(/\s*\n[\s>]*/g, " ");
  const line = level > 0 ? `${"#".repeat(level)} ${label}` : marker + safeLabel(label);
  return [margin + line, ...contentOf(branch, prefix, style)];
}

/** Whether only the margin of each line changes. Tabs behind it must keep their widths. */
function canShift(old: Prefix, now: Prefix, lines: readonly string[]): boolean {
  const keepsTabs = (widthOf(old.margin) - widthOf(now.margin)) % 4 === 0;
  const fits = (line: string) =>
    isBlank(line) ||
    (line.startsWith(old.margin) && (keepsTabs || !/^ *\t/.test(line.slice(old.margin.length))));
  const isAtQuote = old.margin.endsWith(">") || now.margin.endsWith(">");
  const isAlike = old.level === now.level && old.marker.length === now.marker.length;
  return isAlike && (old.margin === now.margin || (!isAtQuote && lines.every(fits)));
}

/** Returns the lines below the first one. */
export function contentOf(
  { text, entry }: Branch,
  prefix: Prefix,
  style: ListStyle,
  start = entry.textAt,
): string[] {
  const [old, inner] = [innerMargin(entry), innerMargin(prefix)];
  const becomesItem = entry.level > 0 && prefix.level === 0;
  const between = (from: number, to: number) => {
    const lines = linesIn(text, from, to).map((line) => withoutMargin(line, old));
    const isGap = becomesItem && lines.every(isBlank);
    return isGap ? [] : lines.map((line) => withMargin(line, inner));
  };
  const parts: string[][] = [];
  let at = start;
  for (const child of entry.children.filter(({ isInText }) => !isInText)) {
    const own = prefixBelow(prefix, child, style);
    parts.push(between(at, child.from), linesOf({ text, entry: child }, own, style));
    at = child.to;
  }
  return [...parts, between(at, entry.to)].flat();
}

function prefixBelow(parent: Prefix, child: Entry, style: ListStyle): Prefix {
  const former = child.parent?.level ?? 0;
  const level = parent.level + child.level - former;
  const canBeHeading = (parent.level > 0 || former === 0) && level <= DEEPEST_HEADING;
  return child.level > 0 && canBeHeading
    ? { level, margin: innerMargin(parent), marker: "" }
    : { level: 0, margin: marginBelow(parent, style), marker: child.marker || style.bullet };
}
