// How high the land is: where many thoughts stand, it rises out of the sea.

import type { Columns } from "../api/columns.ts";
import { contoursOf, topsOf } from "./contours.ts";
import type { Box } from "./view.ts";

const CELLS = 360; // in each direction
const CELL = 65_536 / CELLS; // units of the land
const WIDTH = 4.6; // how far the hill of one thought reaches, in cells
const LEVELS = 12;
const COAST = 0.35; // share of the height of a lone thought, so that it is an island
const CROWD = 600; // with more thoughts, lone ones drown: the land would fray

/** The land above a height: closed lines of x, y, x, y, … in units of the land. */
export type Level = Float32Array[];

export interface Relief {
  /** From the coast to the highest top. */
  levels: Level[];
  /** What lies above the sea. */
  box: Box;
}

/** Returns the relief of some thoughts. */
export function reliefOf({ x, y }: Columns): Relief {
  const heights = new Float64Array(CELLS * CELLS);
  for (let at = 0; at < x.length; at++) {
    const cell = Math.floor((y[at] as number) / CELL) * CELLS + Math.floor((x[at] as number) / CELL);
    heights[cell] = (heights[cell] as number) + 1;
  }
  blur(heights);
  const lone = 1 / (2 * Math.PI * WIDTH ** 2);
  const tops = topsOf(heights, CELLS);
  const top = Math.max(...tops);
  const coast = lone * COAST * Math.sqrt(Math.max(1, x.length / CROWD));
  const step = Math.max(top / coast, 2) ** (1 / LEVELS);
  const thresholds = Array.from({ length: LEVELS }, (_, level) => coast * step ** level);
  const levels = thresholds.map((least) => contoursOf(heights, tops, least).map(lineOf));
  return { levels, box: boxAround(levels[0] ?? []) };
}

function lineOf(ring: number[]): Float32Array {
  return new Float32Array(ring).map((value) => value * CELL);
}

function boxAround(level: Level): Box {
  const box = { left: Infinity, top: Infinity, right: -Infinity, bottom: -Infinity };
  for (const line of level) {
    for (let at = 0; at < line.length; at += 2) {
      const [x = 0, y = 0] = [line[at], line[at + 1]];
      box.left = Math.min(box.left, x);
      box.right = Math.max(box.right, x);
      box.top = Math.min(box.top, y);
      box.bottom = Math.max(box.bottom, y);
    }
  }
  return level.length === 0 ? { left: 0, top: 0, right: 65_535, bottom: 65_535 } : box;
}

/** Spreads each value like a bell: three means over a window are nearly one. */
function blur(heights: Float64Array): void {
  const reach = Math.round((Math.sqrt(4 * WIDTH ** 2 + 1) - 1) / 2);
  for (let round = 0; round < 3; round++) {
    for (let line = 0; line < CELLS; line++) {
      average(heights, line * CELLS, 1, reach);
      average(heights, line, CELLS, reach);
    }
  }
}

const before = new Float64Array(CELLS);

function average(values: Float64Array, start: number, stride: number, reach: number): void {
  for (let at = 0; at < CELLS; at++) {
    before[at] = values[start + at * stride] as number;
  }
  let sum = 0;
  for (let at = -reach; at < CELLS; at++) {
    sum += at + reach < CELLS ? (before[at + reach] as number) : 0; // to read beyond its ends is slow
    sum -= at > reach ? (before[at - reach - 1] as number) : 0;
    if (at >= 0) {
      values[start + at * stride] = sum / (2 * reach + 1);
    }
  }
}
