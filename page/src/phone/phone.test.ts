import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import type { NodeDocument } from "../api/schema.ts";
import { codeIn } from "./code.ts";
import { called, found, hasOperators, nearestFile } from "./finding.ts";
import { newKey, wellFormed } from "./new_keys.ts";

const note = (label: string, text: string, updated_at = "2026") => ({ node: { label, updated_at } as NodeDocument, text, rank: 0 });

test("a code is the same, scanned or typed", () => {
  const scanned = codeIn("https://notes.example.org:8443/#pair=k7q2-m9x0-3hfd-p41b,192.168.1.7:7374,[fd00::7]:7374");
  assert.deepEqual(scanned, { secret: "k7q2m9x03hfdp41b", addresses: ["192.168.1.7:7374", "[fd00::7]:7374"] });
  assert.deepEqual(codeIn(" 192.168.1.7:7374  K7Q2 M9XO\u20133HFD P4lB\n"), { ...scanned, addresses: ["192.168.1.7:7374"] });
});

test("operators are told from words", () => {
  const queries = ["a -b", '"a b"', "a OR b", "(task-todo:a)", "[a:>3]", "/a+/", "well-known 9:30", "a - b", "and/or", "[x] done"];
  assert.deepEqual(queries.filter(hasOperators), queries.slice(0, 6));
});

test("other codes are none", () => {
  const others = ["", "k7q2-m9x0-3hfd-p41b", "192.168.1.7:7374 k7q2-m9x0-3hfd-p41", "fractality:pair?code=7-orbit-ladder&at=10.0.0.1:7374"];
  assert.deepEqual(others.map(codeIn), [null, null, null, null]);
});

test("a key is made as the daemon makes it", () => {
  const keys = [
    newKey("Cafe\u0301, the old one", Uint8Array.of(0, 1, 2, 3, 4)),
    newKey("?!", Uint8Array.of(24, 25, 26, 27, 28)),
    newKey("Donaudampfschif fahrt heute", Uint8Array.of(0, 63, 2, 3, 4)),
  ];
  assert.deepEqual(keys, ["café-the-abcd2", "thought-2345a", "donaudampfschif-a9cde"]);
});

test("a key has no word that may be a secret", () => {
  const vectors = "../tests/vectors/thought_keys.json";
  const stems: Record<string, string> = JSON.parse(readFileSync(vectors, "utf8"));
  for (const [label, stem] of Object.entries(stems)) {
    assert.equal(newKey(label, Uint8Array.of(0, 1, 2, 3, 4)), `${stem}-abcd2`, label);
  }
});

test("half of a character does not spoil an entry", () => {
  assert.equal(JSON.stringify(["a\ud83d", "\u{1f35e}"], wellFormed), '["a\ufffd","\u{1f35e}"]');
});

test("all words must be there, and titles come first", () => {
  const notes = [note("Sunday", "Rye bread", "2027"), note("Bread of rye", ""), note("Rye bread", ""), note("Rye", "alone")];
  assert.deepEqual(found(notes, "rye BREAD").map(({ node }) => node.label), ["Rye bread", "Bread of rye", "Sunday"]);
  assert.deepEqual(found(notes, "(.*"), []);
});

test("an excerpt stays text, and marks words in any form", () => {
  const [hit] = found([note("Sunday", "<mark> İstanbul, Cafe\u0301 & 東京")], "istanbul café 東");
  assert.equal(hit?.highlight, "&lt;mark&gt; <mark>İstanbul</mark>, <mark>Café</mark> &amp; <mark>東</mark>京");
});

test("a link means the nearest file with its path", () => {
  const files = ["v/a/Mill.md", "v/a/Roof.md", "v/b/Roof.md", "v/b/c/Top.md", "v/Top.md", "v/Windmill.md", "w/Mill.md"].map((path) => ({ path }));
  const names = ["mill", "../a/Roof.md", "Roof", "Top", "./c/Top", "w/Mill", "Weir"];
  assert.deepEqual(
    names.map((name) => nearestFile(files, name, "v/b/Here.md")?.path),
    ["v/a/Mill.md", "v/a/Roof.md", "v/b/Roof.md", "v/Top.md", "v/b/c/Top.md", "w/Mill.md", undefined],
  );
});

test("else it means the one note with its key, title or alias", () => {
  const nodes = [{ key: "a", label: "Mill", metadata: { aliases: ["Weir"] } }, { key: "b", label: "Roof", metadata: {} }, { key: "c", label: "Roof", metadata: {} }];
  const notes = nodes.map((node) => ({ node: node as unknown as NodeDocument, rank: 0 }));
  assert.deepEqual(["mill", "weir", "b", "Roof"].map((name) => called(notes, name)), ["a", "a", "b", undefined]);
});
