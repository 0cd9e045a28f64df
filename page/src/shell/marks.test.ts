import assert from "node:assert/strict";
import { test } from "node:test";
import { isSameTitle, partsOf } from "./marks.ts";

test("a text that speaks of marks stays text", () => {
  assert.deepEqual(partsOf("&lt;mark&gt; <mark>R&amp;D</mark> &amp;lt;"), ["<mark> ", "R&D", " &lt;"]);
});

test("capitals, blanks and the form of letters make no other title", () => {
  assert.ok(isSameTitle("Café  notes ", "cafe\u0301 Notes"));
  assert.ok(!isSameTitle("Café", "Cafe"));
});
