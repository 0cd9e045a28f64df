// Chooses the thoughts that shine: the most alive of those that are seen.

import { type Columns, LAST } from "../api/columns.ts";
import type { Box } from "./view.ts";

/** A thought that shines. */
export interface Light {
  /** Its number on this device. */
  number: number;
  x: number;
  y: number;
  /** 0 to 1. */
  light: number;
}

/** How much energy a thought had at a time. */
export interface Energy {
  number: number;
  atp: number;
}

/** Returns the columns with the light of some energies; all other thoughts are dark. */
export function litBy(columns: Columns, energies: readonly Energy[]): Columns {
  const known = new Map(energies.map(({ number, atp }) => [number, atp]));
  const light = columns.light.map((_, at) => {
    const atp = known.get(columns.numbers[at] as number) ?? 0;
    return Math.round((LAST * atp) / (atp + 5));
  });
  return { ...columns, light };
}

/**
 * Returns at most `most` thoughts within a box, the brightest last.
 *
 * They are counted instead of compared with a limit: after an import thousands have the
 * same energy, and all of them together would be one white spot.
 */
export function brightest({ numbers, x, y, light }: Columns, box: Box, most: number): Light[] {
  const counts = new Uint32Array(LAST + 1);
  const inside: number[] = [];
  for (let at = 0; at < x.length; at++) {
    const [across, down] = [x[at] as number, y[at] as number];
    if (across >= box.left && across <= box.right && down >= box.top && down <= box.bottom) {
      inside.push(at);
      (counts[light[at] as number] as number)++;
    }
  }
  let [least, above] = [LAST, 0];
  while (least > 0 && above + (counts[least] as number) < most) {
    above += counts[least] as number;
    least--;
  }
  let equal = most - above;
  return inside
    .filter((at) => (light[at] as number) > least || ((light[at] as number) === least && equal-- > 0))
    .sort((one, other) => (light[one] as number) - (light[other] as number))
    .map((at) => ({
      number: numbers[at] as number,
      x: x[at] as number,
      y: y[at] as number,
      light: (light[at] as number) / LAST,
    }));
}

/** Returns the number of the thought that is nearest to a point, or null. */
export function nearest({ numbers, x, y }: Columns, at: { x: number; y: number }, within: number): number | null {
  let [best, least] = [-1, within ** 2];
  for (let each = 0; each < x.length; each++) {
    const apart = ((x[each] as number) - at.x) ** 2 + ((y[each] as number) - at.y) ** 2;
    if (apart < least) {
      [best, least] = [each, apart];
    }
  }
  return numbers[best] ?? null;
}
