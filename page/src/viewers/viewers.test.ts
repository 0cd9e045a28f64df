import assert from "node:assert/strict";
import { test } from "node:test";
import { parseCanvas } from "./json_canvas.ts";
import { sizeOfSvg } from "./svg.ts";

const card = (id: string, x: number) => ({ id, type: "text", x, y: 0, width: 100, height: 40 });

test("an arrow without sides joins those that face each other", () => {
  const edges = ["b", "gone"].map((toNode) => ({ fromNode: "a", toNode }));
  const { arrows } = parseCanvas(JSON.stringify({ nodes: [card("a", 0), card("b", 300)], edges }));
  assert.equal(arrows.length, 1);
  assert.match(arrows[0].line, /^M100,20 .* 300,20$/);
});

test("a canvas that cannot be shown says why", () => {
  for (const source of ["{", "[]", "null", '{"nodes": 1}', '{"nodes": [{"x": "left"}]}']) {
    assert.throws(() => parseCanvas(source), /not valid/);
  }
  for (const source of ["", "\ufeff{}\r\n"]) {
    assert.throws(() => parseCanvas(source), /empty/);
  }
  const nodes = Array(2001).fill(card("a", 0));
  assert.throws(() => parseCanvas(JSON.stringify({ nodes })), /more than 2000/);
});

test("an SVG has the size that it names, or that of its view box", () => {
  assert.deepEqual(sizeOfSvg(`<svg stroke-width="2" width='1in'\nheight="30">`), [96, 30]);
  assert.deepEqual(sizeOfSvg('<svg width="100%" viewBox="-5,0,40,20">'), [40, 20]);
  assert.deepEqual(sizeOfSvg('<svg height="10" viewBox="0 0 40 20">'), [20, 10]);
  assert.deepEqual(sizeOfSvg("<svg>"), [300, 150]);
});
