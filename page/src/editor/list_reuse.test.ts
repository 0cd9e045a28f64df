import assert from "node:assert/strict";
import { test } from "node:test";
import { TreeFragment } from "@lezer/common";
import { parser } from "./markdown_language.ts";

const LINES = [
  ...["- a *b*", "- [ ] c", "  - d", "\t- e", "1. f", "2. g", "> - h", "-", "  i", "j", ""],
  ...["```", "  ```", "$$", "---", "===", "a | b", "- | -", '[k]: l "m', 'n"', "<div>", "    o"],
];

function dice(seed) {
  let state = seed;
  return (sides) => {
    state = (state * 48271) % 2147483647;
    return state % sides;
  };
}

function edited(text, tree, from, to, insert) {
  const change = { fromA: from, toA: to, fromB: from, toB: from + insert.length };
  const fragments = TreeFragment.applyChanges(TreeFragment.addTree(tree), [change], 0);
  return [text.slice(0, from) + insert + text.slice(to), fragments];
}

function shapeOf(tree) {
  const nodes = [];
  tree.iterate({ enter: ({ name, from, to }) => void nodes.push(`${name} ${from} ${to}`) });
  return nodes;
}

test("after an edit in a list, the tree is that of a fresh parse", () => {
  const roll = dice(47);
  const line = () => LINES[roll(roll(3) === 0 ? LINES.length : 7)];
  for (let round = 0; round < 3000; round++) {
    const before = Array.from({ length: 14 }, line).join("\n");
    const from = roll(before.length);
    const to = Math.min(before.length, from + roll(4));
    const insert = ["", "x", " ", "\n", `\n${line()}`][roll(5)];
    const [text, fragments] = edited(before, parser.parse(before), from, to, insert);
    const message = JSON.stringify([before, from, to, insert]);
    assert.deepEqual(shapeOf(parser.parse(text, fragments)), shapeOf(parser.parse(text)), message);
  }
});

test("a key in a list of 3,000 items takes a few steps of the parser", () => {
  const before = "- [[Mill]]: an *old* one\n".repeat(3000);
  const tree = parser.parse(before);
  for (const at of [10, 37_510, before.length - 1, before.length]) {
    const parse = parser.startParse(...edited(before, tree, at, at, "x"));
    let steps = 0;
    while (parse.advance() === null) {
      steps += 1;
    }
    assert.ok(steps < 20, `${steps} steps at ${at}`);
  }
});
