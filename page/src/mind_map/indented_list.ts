// Converts between branches and indented lists, for the clipboard.

import type { Edit, Position } from "./edits.ts";
import { branchOf, type Tree } from "./tree.ts";

export interface ListItem {
  label: string;
  /** 0 at the top; at most one more than that of the item before. */
  depth: number;
  /** It is a quote below the item, as in an exported map. */
  body?: string;
}

const TAB_WIDTH = 4;
const LINE_END = /\r\n?|[\n\u2028\u2029]/;
/** Word writes its second level with "o", and its third with a symbol of the font Wingdings. */
const BULLET = /^(?:(?:[-*+•◦▪‣·–]|\d{1,9}[.)])(?:\s+|$)|[o§\uf0a7\uf0b7]\t)/;
const HEADING = /^(#{1,6})\s+/;
const RULE = /^(?:[-*_]\s*){3,}$/;
/** Ranks the six levels of headings above any indented line. */
const HEADING_LEVELS = 7;

/** Reads lines that are nested by tabs, by any number of spaces, or by Markdown headings. */
export function readList(text: string): ListItem[] {
  const items: ListItem[] = [];
  const open: number[] = [];
  for (const line of text.split(LINE_END)) {
    const content = line.trim();
    const indent = widthOf(line.slice(0, line.length - line.trimStart().length));
    const last = items.at(-1);
    if (last && content.startsWith(">")) {
      const quoted = line.replace(/^\s*> ?/, "");
      last.body = last.body === undefined ? quoted : `${last.body}\n${quoted}`;
      continue;
    }
    const heading = indent === 0 ? HEADING.exec(content) : null;
    const label = content.replace(heading === null ? BULLET : HEADING, "");
    if (label === "" || RULE.test(content)) {
      continue;
    }
    const rank = heading?.[1]?.length ?? HEADING_LEVELS + indent;
    while ((open.at(-1) ?? -1) >= rank) {
      open.pop();
    }
    items.push({ label, depth: open.length });
    open.push(rank);
  }
  return items;
}

function widthOf(spaces: string): number {
  let width = 0;
  for (const each of spaces.replace("\ufeff", "")) {
    width += each === "\t" ? TAB_WIDTH - (width % TAB_WIDTH) : 1;
  }
  return width;
}

/** Returns the edits that add some items, the first one at a position. */
export function additions(items: readonly ListItem[], at: Position, newKey: () => string): Edit[] {
  const next = [at];
  return items.map(({ depth, ...content }) => {
    const key = newKey();
    const position = next[depth] as Position;
    next[depth] = { parent: position.parent, after: key };
    next[depth + 1] = { parent: key, after: null };
    return { op: "add", key, ...content, ...position };
  });
}

/** Returns a branch as a Markdown list, which `readList` reads back. */
export function writeList(tree: Tree, key: string, texts?: ReadonlyMap<string, string>): string {
  const lines = branchOf(tree, key).flatMap(({ topic, depth }) => {
    const text = texts?.get(topic.key)?.trimEnd();
    const label = topic.label.split(LINE_END).join(" ") || "…"; // an empty item would be skipped
    const quote = text ? text.split(LINE_END).map((line) => `  > ${line}`) : [];
    return [`- ${label}`, ...quote].map((line) => `${"\t".repeat(depth)}${line}\n`);
  });
  return lines.join("");
}
