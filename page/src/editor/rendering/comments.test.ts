import "../../texts/load_for_tests.ts";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { withoutComments } from "./comments.ts";

/** The daemon's test of posts reads the same file. */
const vectors: { name: string; text: string; shown: string }[] = JSON.parse(
  readFileSync("../tests/vectors/comments.json", "utf8"),
);

for (const { name, text, shown } of vectors) {
  test(`outsiders get no comment: ${name}`, () => {
    assert.equal(withoutComments(text), shown);
  });
}
