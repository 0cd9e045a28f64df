// Chooses the links that are drawn.

import type { Columns } from "../api/columns.ts";
import type { Box } from "./view.ts";

/** Returns the ends of the links in an answer of `GET /v1/land/links`, as x, y, x, y. Hidden nodes have none. */
export function linesOf(bytes: ArrayBuffer, { numbers, x, y }: Columns): Uint16Array {
  const [count = 0] = new Uint32Array(bytes, 0, 1);
  const ends = new Uint32Array(bytes, 8, 2 * count);
  const lines = new Uint16Array(4 * count);
  let length = 0;
  for (let at = 0; at < count; at++) {
    const from = indexOf(numbers, ends[at] as number);
    const to = indexOf(numbers, ends[count + at] as number);
    if (from >= 0 && to >= 0) {
      lines.set([x[from], y[from], x[to], y[to]] as number[], length);
      length += 4;
    }
  }
  return lines.subarray(0, length);
}

/** Returns the first lines that have an end in a box. Those that only cross it explain nothing. */
export function linesWithin(lines: Uint16Array, box: Box, most: number): Uint16Array[] {
  const isInside = (at: number) => {
    const [x, y] = [lines[at] as number, lines[at + 1] as number];
    return x >= box.left && x <= box.right && y >= box.top && y <= box.bottom;
  };
  const found = [];
  for (let at = 0; at < lines.length && found.length < most; at += 4) {
    if (isInside(at) || isInside(at + 2)) {
      found.push(lines.subarray(at, at + 4));
    }
  }
  return found;
}

function indexOf(ascending: Uint32Array, number: number): number {
  let [low, high] = [0, ascending.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((ascending[middle] as number) < number) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return ascending[low] === number ? low : -1;
}
