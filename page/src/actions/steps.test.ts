import assert from "node:assert/strict";
import { test } from "node:test";
import { refusalIn, tagging } from "./steps.ts";

test("a tag is written as everywhere else, and needs more than digits", () => {
  const [tag, link] = tagging(["roof"], " #Garden ") ?? [];

  assert.deepEqual(tag, { op: "add_node", key: "tag:garden", label: "#garden", type: "tag" });
  assert.deepEqual(link, { op: "put_edge", from: "roof", to: "tag:garden", type: "tagged" });
  assert.deepEqual(
    tagging(["roof"], "boat/sail")?.filter(({ op }) => op === "put_edge"),
    [
      { op: "put_edge", from: "tag:boat/sail", to: "tag:boat", type: "tagged" },
      { op: "put_edge", from: "roof", to: "tag:boat/sail", type: "tagged" },
    ],
  );
  assert.equal(tagging(["roof"], "#2026"), null);
  assert.equal(tagging(["roof"], " # "), null);
});

test("an answer without its last line is not taken for a success", () => {
  const refused = '{"line":2,"problem":{"detail":"There is no such node."}}\n';

  assert.equal(refusalIn('{"done":true,"applied":2,"failed":0}\n'), null);
  assert.deepEqual(refusalIn(`${refused}{"done":true,"applied":1,"failed":1}\n`), {
    detail: "There is no such node.",
    applied: 1,
  });
  assert.throws(() => refusalIn(refused));
});

test("two words are no tag, but those of any script are", () => {
  assert.equal(tagging(["roof"], "two words"), null);
  assert.equal(tagging(["roof"], "a,b"), null);
  assert.notEqual(tagging(["roof"], "größe/水_1-a"), null);
});
