import assert from "node:assert/strict";
import { test } from "node:test";
import { wrapped } from "./wrapping.ts";

const measure = (text: string) => [...new Intl.Segmenter().segment(text)].length;
const lines = (text: string, most = Number.POSITIVE_INFINITY) =>
  wrapped(text, measure, 10, most).map((line) => line.text);

test("lines fit, break between words if they can, and lose no character", () => {
  assert.deepEqual(lines("Who pays for the\nnew roof?"), ["Who pays", "for the", "new roof?"]);
  for (const text of [
    "屋根の修理は誰が払うのでしょうか、まだ分かりません",
    "👩‍👩‍👧".repeat(25),
    "a Donaudampfschiff b",
  ]) {
    assert.ok(lines(text).every((line) => measure(line) <= 10));
    assert.equal(lines(text).join("").replaceAll(" ", ""), text.replaceAll(" ", ""));
  }
});

test("a label of too many lines ends in an ellipsis", () => {
  assert.deepEqual(lines("Who pays for the new roof?", 2), ["Who pays", "for the…"]);
  assert.deepEqual(lines("Who pays for the", 2), ["Who pays", "for the"]);
});
