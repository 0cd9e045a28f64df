import assert from "node:assert/strict";
import { test } from "node:test";
import { nameOf, readable, shortened } from "./reading.ts";

test("a text is read without keys and signs", () => {
  assert.equal(readable("Ask [[anna-x7k2p|Anna]] or [[Ben]].\n![[roof.png|300]]"), "Ask Anna or Ben.\nroof.png");
  assert.equal(readable("Ask [[anna-x7k2p|An"), "Ask An");
  assert.equal(readable("[[]] a[1][[2] [x](y)"), "[[]] a[1][[2] [x](y)");
});

test("each thought is called something", () => {
  assert.equal(nameOf({ label: "Bees in the [[Garden]]" }), "Bees in the Garden");
  assert.equal(nameOf({ label: "" }), "Untitled");
  assert.equal(nameOf({ label: "The mill", source: { name: "Vault", item: "a.md/v1.2.MD" } }), "v1.2");
  assert.equal(nameOf({ label: "A row", source: { name: "table.csv", item: "7" } }), "A row");
});

test("a long label ends after a word, and never within a character", () => {
  assert.equal(shortened("Close the roof\nbefore the first snow", 44), "Close the roof before the first snow");
  assert.equal(shortened("word ".repeat(30), 44), `${"word ".repeat(8).trim()}…`);
  assert.equal(shortened("👩‍🌾".repeat(50), 44), `${"👩‍🌾".repeat(44)}…`);
});
