// Cross links are Obsidian's links within a note: `Loan → [[#^riverside]]`, or `→ [[#Heading]]`.

import { bare } from "../../editor/headings.ts";
import type { CrossLink } from "../tree.ts";
import type { TextEdit } from "./rewriting.ts";
import type { Entry, Structure } from "./structure.ts";

/** Other links within a note, such as those of a table of contents, would clutter the map. */
const LINK = / → \[\[#([^[\]|\n]+)(?:\|([^[\]\n]*))?\]\]/g;
const LAST_ARROW = / → \[\[#[^[\]\n]+\]\]$/;
const BLOCK_ID = / (\^[A-Za-z\d-]+)$/;
const LONGEST_ID = 24;

/** Returns a label without the cross links and the block id at its end. */
export function wordsOf(label: string): string {
  let words = label.replace(BLOCK_ID, "");
  while (LAST_ARROW.test(words)) {
    words = words.replace(LAST_ARROW, "");
  }
  return words;
}

export function crossLinksOf(structure: Structure): CrossLink[] {
  const find = finderIn(structure);
  return structure.entries.flatMap(({ key, label }) =>
    [...(label.includes("[[#") ? label.matchAll(LINK) : [])].flatMap(([, at = "", name]) => {
      const to = find(at)?.key;
      return to ? { from: key, to, label: name || null, isRemovable: true } : [];
    }),
  );
}

/** Returns what finds a topic by that which follows `#` in a link. */
export function finderIn({ entries }: Structure): (at: string) => Entry | undefined {
  let named: Map<string, Entry> | undefined;
  const namesOf = (entry: Entry) =>
    [bare(wordsOf(entry.label)), bare(entry.label), idOf(entry)].map(
      (name) => [name, entry] as const,
    );
  return (at) => {
    // The first heading counts. A move can have made an item of it.
    const ranked = () => [...entries.filter(({ level }) => level > 0), ...entries].reverse();
    named ??= new Map(ranked().flatMap(namesOf));
    const name = at.startsWith("^") ? at : bare(at.slice(at.lastIndexOf("#") + 1));
    return name === "" ? undefined : named.get(name);
  };
}

/** The cross links from and to a topic stay. */
export function renaming(structure: Structure, entry: Entry, words: string): TextEdit[] {
  const label = words + entry.label.slice(wordsOf(entry.label).length);
  const find = finderIn(structure);
  const follow = (link: string, at: string) =>
    !at.startsWith("^") && find(at) === entry
      ? link.replace(`#${at}`, () => `#${headingName(words)}`)
      : link;
  return structure.entries.flatMap((each) => {
    const now = each === entry ? label : each.label.replace(LINK, follow);
    return now === each.label ? [] : { op: "rename" as const, key: each.key, label: now };
  });
}

export function linking(structure: Structure, from: Entry, to: Entry): TextEdit[] {
  const name = headingName(wordsOf(to.label));
  const known = to.level > 0 && finderIn(structure)(name) === to ? name : idOf(to);
  const at = known || newId(structure, to);
  const label = `${from.label.replace(BLOCK_ID, "")} → [[#${at}]] ${idOf(from)}`.trimEnd();
  const naming: TextEdit = { op: "rename", key: to.key, label: `${to.label} ${at}` };
  return [{ op: "rename", key: from.key, label }, ...(known ? [] : [naming])];
}

export function unlinking(structure: Structure, from: Entry, to: Entry): TextEdit[] {
  const find = finderIn(structure);
  const label = from.label.replace(LINK, (link, at) => (find(at) === to ? "" : link));
  return [{ op: "rename", key: from.key, label }];
}

function headingName(label: string): string {
  return label.replace(/[#|^[\]\\\s]+/g, " ").trim();
}

function idOf({ label }: Entry): string {
  return BLOCK_ID.exec(label)?.[1] ?? "";
}

function newId({ text }: Structure, { label }: Entry): string {
  const letters = wordsOf(label).normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
  const stem = `^${
    letters
      .match(/[a-z\d]+/g)
      ?.join("-")
      .slice(0, LONGEST_ID) ?? "topic"
  }`;
  let id = stem;
  for (let number = 2; text.includes(id); number++) {
    id = `${stem}-${number}`;
  }
  return id;
}
