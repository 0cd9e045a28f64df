import assert from "node:assert/strict";
import { test } from "node:test";
import { wordsIn } from "./words.ts";

test("words are found between numbers and on several lines", () => {
  assert.deepEqual(wordsIn(" 1. Claw   2. mechanic\n\n3)awkward "), ["claw", "mechanic", "awkward"]);
  assert.deepEqual(wordsIn(""), []);
});

test("all that init printed can be pasted", () => {
  const words = [..."abcdefghijklmnopqrstuvwx"];
  const grid = words.map((word, at) => ` ${at + 1} ${word}`).reverse();
  assert.deepEqual(wordsIn(`These are your 24 words. Write them down.\n${grid.join("\n")}\nperson 2abc`), words);
});
