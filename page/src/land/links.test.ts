import assert from "node:assert/strict";
import { test } from "node:test";
import { only } from "../api/columns.ts";
import { linesOf, linesWithin } from "./links.ts";

const columns = {
  numbers: Uint32Array.of(2, 5, 9),
  x: Uint16Array.of(10, 20, 30),
  y: Uint16Array.of(11, 21, 31),
  light: Uint16Array.of(1, 2, 3),
};
// 2 → 5, 5 → 9, and one to a node that is newer than the columns.
const { buffer } = Uint32Array.of(3, 3, 2, 5, 9, 5, 9, 12);

test("a link is drawn only if both ends are shown", () => {
  assert.deepEqual([...linesOf(buffer, columns)], [10, 11, 20, 21, 20, 21, 30, 31]);
  const fewer = only(columns, (at) => at > 0);
  assert.deepEqual([...linesOf(buffer, fewer)], [20, 21, 30, 31]);
});

test("the first links with an end in view are drawn", () => {
  const within = (left: number, most: number) =>
    linesWithin(linesOf(buffer, columns), { left, top: 0, right: 99, bottom: 99 }, most).flatMap(
      (line) => [...line],
    );
  assert.deepEqual(within(0, 1), [10, 11, 20, 21]);
  assert.deepEqual(within(25, 9), [20, 21, 30, 31]);
});
