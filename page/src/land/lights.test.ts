import assert from "node:assert/strict";
import { test } from "node:test";
import { columnsOf } from "../api/columns.ts";
import { brightest, nearest } from "./lights.ts";
import { reliefOf } from "./relief.ts";

const ALL = { left: 0, top: 0, right: 65_535, bottom: 65_535 };

/** Returns the bytes of `GET /v1/land` for thoughts with the numbers 1, 2, … */
function landOf(...thoughts: [x: number, y: number, light: number][]): ArrayBuffer {
  const count = thoughts.length;
  const bytes = new DataView(new ArrayBuffer(8 + 12 * count));
  bytes.setUint32(0, count, true);
  thoughts.forEach((values, at) => {
    bytes.setUint32(8 + 4 * at, at + 1, true);
    values.forEach((value, column) => bytes.setUint16(8 + (4 + 2 * column) * count + 2 * at, value, true));
  });
  return bytes.buffer as ArrayBuffer;
}

test("the most alive shine, also if many are equal", () => {
  const columns = columnsOf(landOf([10, 10, 100], [20, 20, 900], [30, 30, 100], [40, 40, 100]));

  assert.deepEqual(
    brightest(columns, ALL, 3).map(({ number }) => number),
    [1, 3, 2],
  );
  assert.deepEqual(brightest(columns, { ...ALL, left: 35 }, 3).length, 1);
});

test("the thought at a place is found if it is near enough", () => {
  const columns = columnsOf(landOf([1000, 1000, 0], [2000, 2000, 0]));

  assert.equal(nearest(columns, { x: 1900, y: 1990 }, 200), 2);
  assert.equal(nearest(columns, { x: 1500, y: 1500 }, 200), null);
});

test("a thought alone is an island, and many together are one land", () => {
  const islands = reliefOf(columnsOf(landOf([10_000, 10_000, 0], [50_000, 50_000, 0])));
  const crowd = Array.from({ length: 40 }, (_, at): [number, number, number] => [30_000 + 300 * at, 30_000, 0]);

  assert.equal(islands.levels[0]?.length, 2);
  assert.ok(islands.box.left < 10_000 && islands.box.right > 50_000);
  assert.equal(reliefOf(columnsOf(landOf(...crowd))).levels[0]?.length, 1);
});

test("without a thought there is only sea", () => {
  const { levels, box } = reliefOf(columnsOf(landOf()));

  assert.ok(levels.every((level) => level.length === 0));
  assert.deepEqual(box, ALL);
});
