// Translates the edits of a mind map into those of a text. Similar ones become one.

import type { Edit } from "../edits.ts";
import { linking, renaming, unlinking } from "./cross_links.ts";
import { freshKey } from "./identity.ts";
import { entryOf, type TextEdit } from "./rewriting.ts";
import { type Structure, structureOf, withMargin } from "./structure.ts";
import { type Branch, marginBelow, safeLabel, styleOf } from "./writing.ts";

export type Addition = Extract<Edit, { op: "add" }>;

/** Additions must be in reading order. They, and moves, go to where the first one goes. */
export function textEditsOf(structure: Structure, edits: readonly Edit[]): TextEdit[] {
  const [added, moved] = [
    edits.filter((each) => each.op === "add"),
    edits.filter((each) => each.op === "move"),
  ];
  const removed = edits.filter(({ op }) => op === "delete").map(({ key }) => key);
  const found: TextEdit[] = [];
  if (added[0]) {
    found.push({
      op: "insert",
      at: added[0],
      branches: branchesOf(structure, added),
      areNew: true,
    });
  }
  if (moved[0]) {
    found.push({ op: "move", at: moved[0], keys: moved.map(({ key }) => key) });
  }
  if (removed.length > 0) {
    found.push({ op: "remove", keys: removed });
  }
  return [...found, ...edits.flatMap((edit) => ofLabels(structure, edit))];
}

function ofLabels(structure: Structure, edit: Edit): TextEdit[] {
  const entry = entryOf(structure, edit.key);
  const target = "to" in edit && entryOf(structure, edit.to);
  if (entry && target) {
    return (edit.op === "link" ? linking : unlinking)(structure, entry, target);
  }
  return entry && edit.op === "rename" ? renaming(structure, entry, edit.label) : [];
}

/** Lists and headings in the texts become further topics. */
function branchesOf(structure: Structure, added: readonly Addition[]): Branch[] {
  const style = styleOf(structure);
  const [margins, keys] = [new Map<string, string>(), new Map<number, string>()];
  let text = "";
  for (const { key, parent, label, body = "" } of added) {
    const [margin, marker] = [margins.get(parent) ?? "", style.bullet];
    margins.set(key, marginBelow({ level: 0, margin, marker }, style));
    keys.set(text.length, key);
    const inner = margin + marker.replace(/\S/, " ");
    const lines = body === "" ? [] : body.split(/\r?\n/).map((line) => withMargin(line, inner));
    const gap = /^[-=|\s]/.test(body) ? [""] : []; // else it could take the label along
    text += [margin + marker + safeLabel(label), ...gap, ...lines, ""].join("\n");
  }
  const { root, entries } = structureOf(text, "");
  for (const entry of entries) {
    entry.key = keys.get(entry.from) ?? freshKey();
  }
  return root.children.map((entry) => ({ text, entry }));
}
