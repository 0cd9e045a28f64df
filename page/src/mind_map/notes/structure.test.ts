import "../../texts/load_for_tests.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { structureOf } from "./structure.ts";

test("the items of a comment are no topics, unlike those of another callout", () => {
  const text = "- a\n\n  > [!comment]\n  > - b\n- c\n\n> [!note]\n> - d\n";
  const labels = structureOf(text, "").entries.map(({ label }) => label);
  assert.deepEqual(labels, ["", "a", "c", "d"]);
});
