import "../../texts/load_for_tests.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { partsOfPost } from "./parts.ts";

test("in every kind of block, a post links only to posts and embeds nothing", () => {
  const line = "[a](https://a.invalid) ![b](b.png) ![[c]] [[d]] #e <b>f</b> [g](post:0a)";
  for (const start of ["", "# ", "- [ ] ", "> [!note] ", "[^1]: ", "| h |\n|---|\n| "]) {
    const parts = JSON.stringify(partsOfPost(start + line));
    assert.deepEqual(parts.match(/"tag":"a".*?}/g), ['"tag":"a","attributes":{"data-post":"0a"}']);
    assert.doesNotMatch(parts, /href|embed|"tag":"b"/);
  }
});

test("a post of thousands of nested quotes keeps its words", () => {
  assert.match(JSON.stringify(partsOfPost(`${">".repeat(15_000)} deep`)), /deep/);
});
