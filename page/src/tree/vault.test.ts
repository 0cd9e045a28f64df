import assert from "node:assert/strict";
import { test } from "node:test";
import { atTopOfSpace, inPersonalFolder, type VaultEntry } from "./vault.ts";

const SHARED = [
  { space: "a", source: "Home", path: "notes/Home" },
  { space: "b", source: "Club", path: "notes/Town/Club" },
];

function entry(below: string, key: string | null = null) {
  return { name: below.split("/").at(-1) ?? "", key, below, count: 0, is_empty: false };
}

function shown(entries: VaultEntry[]): string[] {
  return entries.map(({ space, below }) => `${space ?? ""}:${below}`);
}

test("a shared folder is among the folders, also below one without personal files", () => {
  const own = [entry("notes/Farm"), entry("notes/Mill"), entry("notes/A.md", "A")];
  assert.deepEqual(shown(inPersonalFolder(own, "notes", SHARED)), [
    ":notes/Farm",
    "a:Home",
    ":notes/Mill",
    ":notes/Town",
    ":notes/A.md",
  ]);
  assert.deepEqual(shown(inPersonalFolder([], "notes/Town", SHARED)), ["b:Club"]);
  assert.deepEqual(shown(inPersonalFolder([], "notes/To", SHARED)), []);
  assert.deepEqual(shown(inPersonalFolder([], "", SHARED)), [":notes"]);
});

test("a shared space lists no folder that the vault shows", () => {
  const top = atTopOfSpace([entry("Home"), entry("Other")], "a", SHARED);
  assert.deepEqual(shown(top), ["a:Other"]);
});
