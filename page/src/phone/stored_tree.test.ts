import assert from "node:assert/strict";
import { test } from "node:test";
import type { NodeDocument, TreeEntry } from "../api/schema.ts";
import { inFolder, tagsAfter, withTag } from "./stored_tree.ts";

function note(item: string, ...tags: string[]) {
  const node = { key: item, label: item, source: { name: "vault", item } } as NodeDocument;
  return { node, tags, rank: 0 };
}

const NOTES = [
  note("Top.md", "tag:mill"),
  note("Mill/Day 10.md", "tag:mill/roof", "tag:oak"),
  note("Mill/day 2.md", "tag:mill/roof"),
  note("Mill/Cellar/Damp.md"),
];
const shown = (entries: TreeEntry[]) => entries.map(({ name, count }) => `${name} ${count}`);

test("folders come first and count their notes", () => {
  assert.deepEqual(shown(inFolder(NOTES, "")), ["vault 4"]);
  assert.deepEqual(shown(inFolder(NOTES, "vault/Mill")), ["Cellar 1", "day 2 0", "Day 10 0"]);
  assert.deepEqual(inFolder(NOTES, "vault/Mil"), []);
});

test("a tag has its nested tags, and then its notes", () => {
  assert.deepEqual(shown(withTag(NOTES, "")), ["#mill 2", "#oak 1"]);
  assert.deepEqual(shown(withTag(NOTES, "tag:mill")), ["#mill/roof 2", "Top.md 0"]);
});

test("an edit adds and removes only the tags of its text", () => {
  const edited = "# Head\n#Rye/Old #42 a#b `#code`";
  assert.deepEqual(tagsAfter(["tag:oak", "tag:own"], "#oak", edited), ["tag:own", "tag:rye/old"]);
});
