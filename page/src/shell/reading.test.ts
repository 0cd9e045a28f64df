import assert from "node:assert/strict";
import { test } from "node:test";
import { nameOf, readable } from "./reading.ts";

test("a text is read without keys and signs", () => {
  assert.equal(readable("Ask [[anna-x7k2p|Anna]] or [[Ben]].\n![[roof.png|300]]"), "Ask Anna or Ben.\nroof.png");
  assert.equal(readable("Ask [[anna-x7k2p|An"), "Ask An");
  assert.equal(readable("[[]] a[1][[2] [x](y)"), "[[]] a[1][[2] [x](y)");
});

test("each thought is called something", () => {
  assert.equal(nameOf({ label: "Bees in the [[Garden]]" }), "Bees in the Garden");
  assert.equal(nameOf({ label: "" }), "Untitled");
});
