import assert from "node:assert/strict";
import { test } from "node:test";
import type { TreeEntry } from "../api/schema.ts";
import { type Entry, madeNode } from "./storage.ts";
import { arranged, foldersAfter, inFolder, pathOf, tagsAfter, withTag } from "./stored_tree.ts";

function note(item: string, ...tags: string[]) {
  const node = { ...madeNode(item, item, ""), source: { name: "vault", item } };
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
  assert.deepEqual(shown(inFolder(NOTES, [], "")), ["vault 4"]);
  assert.deepEqual(shown(inFolder(NOTES, [], "vault/Mill")), ["Cellar 1", "day 2 0", "Day 10 0"]);
  assert.deepEqual(inFolder(NOTES, [], "vault/Mil"), []);
});

test("a tag has its nested tags, and then its notes", () => {
  assert.deepEqual(shown(withTag(NOTES, "")), ["#mill 2", "#oak 1"]);
  assert.deepEqual(shown(withTag(NOTES, "tag:mill")), ["#mill/roof 2", "Top.md 0"]);
});

test("an edit adds and removes only the tags of its text", () => {
  const edited = "# Head\n#Rye/Old #42 a#b `#code`";
  assert.deepEqual(tagsAfter(["tag:oak", "tag:own"], "#oak", edited), ["tag:own", "tag:rye/old"]);
});

const entry = (given: Partial<Entry>) =>
  ({ number: 1, time: 0, key: "", label: "", ...given }) as Entry;
const BY_KEY = new Map(NOTES.map((each) => [each.node.key, each]));
const pathsAfter = (given: Partial<Entry>) =>
  arranged(BY_KEY, entry(given)).map(({ node }) => pathOf(node));

test("a moved note keeps its name, and a moved folder takes only what is in it", () => {
  assert.deepEqual(pathsAfter({ kind: "move", key: "Top.md", folder: "vault/A" }), [
    "vault/A/Top.md",
  ]);
  assert.deepEqual(pathsAfter({ kind: "folder", path: "vault/Mill/Cellar", folder: "vault/B" }), [
    "vault/B/Damp.md",
  ]);
  assert.deepEqual(pathsAfter({ kind: "folder", path: "vault/Mil", folder: "vault/B" }), []);
});

test("folders are made, moved and removed in the order of their entries", () => {
  const entries = [
    entry({ kind: "move", folder: "vault/A/B" }),
    entry({ kind: "folder", path: "vault/A", folder: "vault/Z" }),
    entry({ kind: "folder", path: "vault/Old", folder: "" }),
  ];
  const folders = foldersAfter(["vault", "vault/Old"], entries);
  assert.deepEqual(folders, ["vault", "vault/Z", "vault/Z/B"]);
  assert.deepEqual(shown(inFolder(NOTES, folders, "vault")), ["Mill 3", "Z 0", "Top 0"]);
});

test("a deleted folder takes its subfolders with it", () => {
  const deletion = entry({ kind: "delete", path: "vault/A", folder: "" });
  assert.deepEqual(foldersAfter(["vault/A", "vault/A/B", "vault/AB"], [deletion]), ["vault/AB"]);
});

test("a restored note leaves a namesake its name", () => {
  const { node } = note("Top.md");
  const old = { node: { ...node, key: "old" }, rank: 0, isDeleted: true };
  const restored = arranged(
    new Map([...BY_KEY, ["old", old]]),
    entry({ kind: "restore", key: "old" }),
  );
  assert.deepEqual(
    restored.map(({ node }) => pathOf(node)),
    ["vault/Top 1.md"],
  );
});
