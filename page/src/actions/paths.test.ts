import assert from "node:assert/strict";
import { test } from "node:test";
import { canMove, matching, newFolder } from "./paths.ts";

const FOLDERS = ["notes", "notes/Farm", "notes/Farm/Mill race", "notes/Mill", "work"];

test("nothing moves into itself, to where it is, or to another source", () => {
  const targets = (...paths: string[]) => FOLDERS.filter((to) => canMove(paths, to));
  assert.deepEqual(targets("notes/Farm"), ["notes/Mill"]);
  assert.deepEqual(targets("notes/Farm.md", "notes/Mill/a.md"), FOLDERS.slice(0, 4));
  assert.deepEqual(targets("notes"), []);
  assert.deepEqual(targets(""), FOLDERS);
});

test("the folder with the typed name comes first", () => {
  assert.deepEqual(matching(FOLDERS, "mill"), ["notes/Mill", "notes/Farm/Mill race"]);
  assert.deepEqual(matching(FOLDERS, "farm/mi"), ["notes/Farm/Mill race"]);
  assert.deepEqual(matching(FOLDERS, " "), FOLDERS);
});

test("a new folder is in the first source, unless it names another", () => {
  const typed = ["Barn / Loft/", "work/Tax", "farm", "", "/"];
  assert.deepEqual(
    typed.map((each) => newFolder(FOLDERS, each)),
    ["notes/Barn/Loft", "work/Tax", null, null, null],
  );
  assert.equal(newFolder([], "Barn"), null);
});
