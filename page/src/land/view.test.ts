import assert from "node:assert/strict";
import { test } from "node:test";
import { between, fitting, moved, onLand, onScreen, zoomed } from "./view.ts";

const FRAME = { left: -400, top: -300, right: 400, bottom: 300 };

test("the whole land fits into the frame", () => {
  const view = fitting({ left: 0, top: 0, right: 40_000, bottom: 20_000 }, FRAME);

  assert.deepEqual(onScreen(view, { x: 0, y: 10_000 }), { x: -400, y: 0 });
  assert.deepEqual(onScreen(view, { x: 40_000, y: 10_000 }), { x: 400, y: 0 });
});

test("a lone thought has sea around it", () => {
  const { scale } = fitting({ left: 30_000, top: 30_000, right: 33_000, bottom: 33_000 }, FRAME);

  assert.ok(3000 * scale < 100);
});

test("what is under the pointer stays there while the land grows", () => {
  const view = { x: 30_000, y: 30_000, scale: 0.01 };
  const at = { x: 200, y: -100 };

  const nearer = zoomed(view, at, 2, 0.001);

  assert.equal(nearer.scale, 0.02);
  assert.deepEqual(onLand(nearer, at), onLand(view, at));
});

test("nobody drags the land away", () => {
  const view = { x: 100, y: 100, scale: 0.01 };

  assert.deepEqual(moved(view, 500, 500), { x: 0, y: 0, scale: 0.01 });
});

test("a flight begins here and ends there", () => {
  const [from, to] = [
    { x: 0, y: 0, scale: 0.01 },
    { x: 1000, y: 2000, scale: 0.04 },
  ];

  assert.deepEqual(between(from, to, 0), from);
  assert.deepEqual(between(from, to, 1), to);
});

test("a flight between scales that differ only by rounding stays on its way", () => {
  for (let scale = 0.01; scale < 0.03; scale += 0.0001) {
    const to = { x: 10, y: 0, scale: scale * (1 + Number.EPSILON / 1.5) };
    assert.equal(between({ x: 0, y: 0, scale }, to, 0.5).x, 5);
  }
});
