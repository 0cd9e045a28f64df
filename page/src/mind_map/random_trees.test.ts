// Properties of edits, layout and navigation, on seeded random trees.

import assert from "node:assert/strict";
import { test } from "node:test";
import { dropAt, positionOf } from "./drop.ts";
import { applied, type Edit, lastChildOf, moveBy, moveTo } from "./edits.ts";
import { additions, readList, writeList } from "./indented_list.ts";
import { layOut, overlaps } from "./layout.ts";
import { inMap, inOutline } from "./navigation.ts";
import { branchOf, initialFolds, isWithin, MAX_DEPTH, rowsOf, type Tree, treeOf } from "./tree.ts";
import { contains, fitted, revealing, visible } from "./viewport.ts";

const SEEDS = Array.from({ length: 60 }, (_, index) => index + 1);
const ARROWS = ["ArrowUp", "ArrowDown", "ArrowLeft", "ArrowRight"] as const;

function dice(seed: number) {
  let state = seed * 7919;
  return (below: number) => {
    state = (state * 48271) % 2147483647;
    return state % below;
  };
}

function grown(count: number, parentOf: (index: number) => number, labelOf = String): Tree {
  const topics = Array.from({ length: count }, (_, index) => ({
    key: `t${index}`,
    label: labelOf(index),
    parent: index === 0 ? null : `t${parentOf(index)}`,
    light: 0,
  }));
  return treeOf(topics);
}

function randomTree(seed: number): Tree {
  const roll = dice(seed);
  return grown(2 + roll(80), roll, (index) => `${index} ${"x".repeat(roll(70))}`.trim());
}

function sizeOf({ label }) {
  const lines = Math.ceil(label.length / 30);
  const width = 20 + 8 * Math.min(label.length, 30);
  return {
    width,
    height: 6 + 20 * lines,
    padding: 0,
    fontSize: 16,
    lineHeight: 20,
    lines: [],
    details: [],
  };
}

const shape = (tree: Tree) => branchOf(tree, tree.root).map((row) => [row.depth, row.topic.label]);

test("no two topics overlap, siblings are in order, and children lie outside their parent", () => {
  for (const seed of SEEDS) {
    const placed = [...layOut(rowsOf(randomTree(seed)), sizeOf, true).topics.values()];
    for (const [index, one] of placed.entries()) {
      assert.ok(!placed.slice(0, index).some((other) => overlaps(one, other)), `seed ${seed}`);
      for (const [at, child] of one.children.entries()) {
        const before = one.children[at - 1];
        assert.ok(child.side === "right" ? child.left > one.right : child.right < one.left);
        assert.ok(before?.side !== child.side || before.bottom < child.top, `seed ${seed}`);
      }
    }
  }
});

test("the arrow keys reach every topic, in the map and in the outline", () => {
  for (const seed of SEEDS) {
    const tree = randomTree(seed);
    const rows = rowsOf(tree);
    const layout = layOut(rows, sizeOf, true);
    for (const step of [inMap.bind(null, layout), inOutline.bind(null, rows)]) {
      const reached = new Set([tree.root]);
      for (const key of reached) {
        for (const move of ARROWS.map((arrow) => step(key, arrow))) {
          move && "select" in move && reached.add(move.select);
        }
      }
      assert.equal(reached.size, tree.topics.size, `seed ${seed}`);
    }
  }
});

test("any edits leave a tree in which each topic is reached once, and the original as it was", () => {
  for (const seed of SEEDS) {
    const [tree, roll] = [randomTree(seed), dice(seed)];
    const before = shape(tree);
    const any = () => `t${roll(tree.topics.size + 10)}`;
    const edits = Array.from({ length: 60 }, () => {
      const op = ["add", "attach", "move", "move", "rename", "delete"][roll(6)];
      return { op, key: any(), label: "new", parent: any(), from: any(), after: any() } as Edit;
    });
    const after = applied(tree, edits);
    const rows = branchOf(after, after.root);
    assert.deepEqual(rows.map(({ topic }) => topic.key).sort(), [...after.topics.keys()].sort());
    for (const { topic } of rows) {
      assert.ok(topic.children.every((key) => after.topics.get(key).parent === topic.key));
    }
    assert.deepEqual(shape(tree), before);
  }
});

test("moving down undoes moving up, and outdenting undoes indenting", () => {
  let moved = 0;
  for (const tree of SEEDS.map(randomTree)) {
    for (const key of tree.topics.keys()) {
      for (const [there, back] of [
        ["up", "down"],
        ["in", "out"],
      ] as const) {
        const edit = moveBy(tree, key, there);
        if (edit !== null) {
          const changed = applied(tree, [edit]);
          assert.notDeepEqual(shape(changed), shape(tree));
          assert.deepEqual(shape(applied(changed, [moveBy(changed, key, back)])), shape(tree));
          moved++;
        }
      }
    }
  }
  assert.ok(moved > 1000);
});

test("a drop on a topic's middle makes a child, on its edge a sibling, and none in the branch", () => {
  for (const tree of SEEDS.slice(0, 20).map(randomTree)) {
    const placed = [...layOut(rowsOf(tree), sizeOf, true).topics];
    const targets = placed.map(([key, box]) => ({ key, box, side: box.side }));
    for (const [key, { left, right, top, bottom, parent }] of placed) {
      const dropped = (y: number) => {
        const drop = dropAt(tree, "t1", targets, { x: (left + right) / 2, y });
        const edit = drop && moveTo(tree, "t1", positionOf(tree, drop));
        return drop && applied(tree, edit ? [edit] : []);
      };
      const [middle, edge] = [dropped((top + bottom) / 2), dropped(top + 1)];
      if (isWithin(tree, key, "t1")) {
        assert.deepEqual([middle, edge], [null, null]);
      } else if (parent !== null) {
        const siblings = edge.topics.get(parent.row.topic.key).children;
        assert.equal(middle.topics.get(key).children.at(-1), "t1");
        assert.equal(siblings.indexOf("t1") + 1, siblings.indexOf(key));
      }
    }
  }
});

test("a branch that is copied and pasted has the same labels in the same places", () => {
  for (const tree of SEEDS.map(randomTree)) {
    const [empty, items] = [grown(1, () => 0), readList(writeList(tree, tree.root))];
    let count = 0;
    const pasted = applied(
      empty,
      additions(items, lastChildOf(empty, "t0"), () => `n${count++}`),
    );
    assert.deepEqual(shape({ ...pasted, root: "n0" }), shape(tree));
  }
});

test("fitting shows the whole map, and revealing shows a topic from anywhere", () => {
  const frame = { width: 800, height: 600 };
  for (const tree of SEEDS.map(randomTree)) {
    const { topics, bounds } = layOut(rowsOf(tree), sizeOf, true);
    assert.ok(contains(visible(fitted(bounds, topics.get("t0"), frame), frame), bounds));
    for (const box of topics.values()) {
      assert.ok(
        contains(visible(revealing({ x: 9e3, y: -9e3, scale: 1 }, box, frame), frame), box),
      );
    }
  }
});

test("a large map opens with its upper levels, and a small one whole", () => {
  const [large, small] = [2000, 60].map((count) => grown(count, (at) => Math.floor((at - 1) / 5)));
  assert.equal(rowsOf(large, initialFolds(large)).length, 1 + 5 + 25);
  assert.equal(rowsOf(small, initialFolds(small)).length, 60);
});

test("a chain of 10,000 topics is laid out as far as the stack allows, and then folded", () => {
  const rows = rowsOf(grown(10_000, (at) => at - 1));
  assert.equal(layOut(rows, sizeOf, true).topics.size, MAX_DEPTH + 1);
  assert.ok(rows.at(-1).isFolded);
});
