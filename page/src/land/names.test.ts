import assert from "node:assert/strict";
import { test } from "node:test";
import { placeNames } from "./names.ts";

const FRAME = { left: -200, top: -100, right: 200, bottom: 100 };

function wish(x: number, y: number, beside: number | null = 10) {
  return { at: { x, y }, width: 100, height: 20, beside };
}

test("a name stands beside its thought, on the side where it has room, or below", () => {
  const [first, second, third] = placeNames([wish(0, 0), wish(150, 0), wish(160, 70)], FRAME, 9);

  assert.deepEqual([first?.x, first?.y], [10, -10]);
  assert.deepEqual([second?.x, second?.y], [96, 10], "on its left stands the first name");
  assert.deepEqual([third?.x, third?.y], [50, 60]);
});

test("what comes first has the place, and there are never too many", () => {
  const wishes = [wish(0, 0, null), wish(-40, 5, null), wish(0, 60), wish(0, -60)];

  assert.deepEqual(
    placeNames(wishes, FRAME, 2).map(({ name }) => name),
    [wishes[0], wishes[2]],
  );
});
