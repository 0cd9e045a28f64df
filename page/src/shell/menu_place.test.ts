import assert from "node:assert/strict";
import { test } from "node:test";
import { MARGIN, menuCorner, typeAhead } from "./menu_place.ts";

const WINDOW = { width: 390, height: 780 };
const point = (x, y) => ({ left: x, right: x, top: y, bottom: y });

test("a menu stays inside the window, wherever it opens", () => {
  for (const menu of [
    { width: 200, height: 100 },
    { width: 374, height: 764 },
  ]) {
    for (let x = -30; x < 450; x += 30) {
      for (let y = -30; y < 850; y += 30) {
        const corner = menuCorner(point(x, y), menu, WINDOW);
        assert.ok(corner.x >= MARGIN && corner.x + menu.width <= WINDOW.width - MARGIN);
        assert.ok(corner.y >= MARGIN && corner.y + menu.height <= WINDOW.height - MARGIN);
      }
    }
  }
});

test("a menu flips where it does not fit, and does not cover its button", () => {
  const menu = { width: 200, height: 100 };
  assert.deepEqual(menuCorner({ left: 20, right: 50, top: 20, bottom: 50 }, menu, WINDOW), {
    x: 20,
    y: 50,
  });
  assert.deepEqual(menuCorner({ left: 340, right: 370, top: 720, bottom: 750 }, menu, WINDOW), {
    x: 170,
    y: 620,
  });
});

test("typing finds an item by its beginning, and a repeated letter cycles", () => {
  const names = ["Pin", "Delete", "Print", "Pulse"];
  assert.deepEqual(
    ["p", "pp", "PU", "pi", "x"].map((typed) => typeAhead(names, 0, typed)),
    [2, 2, 3, 0, -1],
  );
  assert.equal(typeAhead(names, 3, "p"), 0);
});
