// The structure of a note as the tree that a map shows.

import { type Tree, treeOf } from "../tree.ts";
import { crossLinksOf, wordsOf } from "./cross_links.ts";
import type { Labels } from "./labels.ts";
import { textOfTopic } from "./passages.ts";
import { type Entry, OF_LOGSEQ, passagesOf, type Structure } from "./structure.ts";

/** The topics of a note have no energy of their own. */
const LIGHT = 1 / 6;
const LONGEST_EXCERPT = 80;

export function treeOfNote(structure: Structure, title: string | null, labels: Labels): Tree {
  const { text, entries } = structure;
  const topics = entries.map((entry) => {
    const { key, parent } = entry;
    const hasText = passagesOf(text, entry).length > 0;
    const common = { key, parent: parent?.key ?? null, light: LIGHT, hasText };
    if (parent === null) {
      // Only a new map is named by just typing.
      return { ...common, label: title ?? structure.title, isNote: text !== "" };
    }
    const label = wordsOf(entry.label);
    return {
      ...common,
      label,
      markup: labels.markupOf(label || (hasText ? excerptOf(text, entry) : "")),
    };
  });
  return { ...treeOf(topics, crossLinksOf(structure)), isColoured: true };
}

/** Stands for an item that begins with a formula, code or a quote. */
function excerptOf(text: string, entry: Entry): string {
  const own = textOfTopic(text, entry);
  const line =
    own.split("\n").find((each) => !/^(?:```|~~~|\s*$)/.test(each) && !OF_LOGSEQ.test(each)) ?? "";
  const start = [...line.replace(/^[\s>]+/, "")].slice(0, LONGEST_EXCERPT).join("");
  return /^\$\$[^$]+\$\$/.exec(own)?.[0] ?? (start && `\`\` ${start} \`\``);
}
