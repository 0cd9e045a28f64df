// Edits a note at random and undoes it all. The tests run this on samples and on real vaults.

import assert from "node:assert/strict";
import { Doc } from "yjs";
import { applied, type Edit } from "../edits.ts";
import { branchOf, isWithin, type Tree, topicOf, treeOf } from "../tree.ts";
import { wordsOf } from "./cross_links.ts";
import { emptyStructure, NoteText } from "./note_text.ts";
import { reverted } from "./reverting.ts";
import { rewritten } from "./rewriting.ts";
import type { Structure } from "./structure.ts";
import { textEditsOf } from "./text_edits.ts";

const LABELS = ["Roof", "- 5 degrees", "1. May", "# one", "> more", "```", "[ ] call", "屋根 😀"];

export interface Trial {
  /** The first text, and that after each edit. */
  structures: Structure[];
  refused: { text: string; edit: Edit }[];
}

export function editAtRandom(original: string, seed: number, count: number): Trial {
  const text = new Doc().getText();
  text.insert(0, original);
  const note = new NoteText(text, emptyStructure("note", "\n"));
  const trial: Trial = { structures: [note.structure.value], refused: [] };
  const pick = picker(seed);
  const steps = [];
  for (let number = 0; number < count; number++) {
    const before = note.structure.value;
    const edit = randomEdit(treeFrom(before), pick, `new ${number}`);
    const rewrite = rewritten(before, textEditsOf(before, [edit]));
    if (rewrite === null) {
      trial.refused.push({ text: before.text, edit });
      continue;
    }
    steps.push({ rewrite, former: text.toString(), isUnterminated: note.isUnterminated });
    note.write(rewrite);
    assert.equal(text.toString().trimEnd(), rewrite.after.text.trimEnd());
    assert.deepEqual(listed(treeFrom(rewrite.after)), listed(applied(treeFrom(before), [edit])));
    trial.structures.push(rewrite.after);
  }
  for (const { rewrite, former, isUnterminated } of steps.reverse()) {
    note.write(reverted(rewrite, note.structure.value) ?? assert.fail("no undo"), isUnterminated);
    assert.equal(text.toString(), former);
  }
  return trial;
}

function picker(seed: number) {
  let state = seed;
  return <T>(choices: readonly T[]): T => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return choices[(state >>> 8) % choices.length] as T;
  };
}

function randomEdit(tree: Tree, pick: ReturnType<typeof picker>, newKey: string): Edit {
  const { key, parent: from } = pick([...tree.topics.values()]);
  const op = pick(["add", "move", "move", "rename", "delete"] as const);
  const parent = pick(
    [...tree.topics.keys()].filter((each) => !from || !isWithin(tree, each, key)),
  );
  const after = pick([null, ...topicOf(tree, parent).children.filter((each) => each !== key)]);
  const label = pick(LABELS);
  if (op === "add" || from === null) {
    return { op: "add", key: newKey, label, parent, after };
  }
  return { op, key, from, label, parent, after };
}

function treeFrom({ entries }: Structure): Tree {
  return treeOf(
    entries.map(({ key, label, parent }) => ({
      key,
      label,
      parent: parent?.key ?? null,
      light: 0,
    })),
  );
}

function listed(tree: Tree): string[] {
  return branchOf(tree, tree.root).map(
    ({ depth, topic }) => `${depth} ${topic.key} ${wordsOf(topic.label).replace(/[\s\\>]/g, "")}`,
  );
}
