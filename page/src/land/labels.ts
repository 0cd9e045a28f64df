// Which names stand on the land at one moment, and where.

import type { ShownNode } from "../api/schema.ts";
import { nameOf, shortened } from "../shell/reading.ts";
import { type Placed, type Wish, placeNames } from "./names.ts";
import type { Picture } from "./scene.ts";
import { type Box, type Point, onScreen } from "./view.ts";

export const MOST_NAMES = 24; // more of them make the land slow, and nobody reads them
const MOST_FAR = 16;
const LONGEST = 44; // characters
const SHARE = 0.07; // characters for each pixel of the frame
const LINE = 20; // pixels
const GAP = 13; // between a light and its name

/** A name on the land. */
export interface Name extends Wish {
  text: string;
  /** The text before it was shortened. */
  whole: string;
  /** The key of its thought, or the number of its region. */
  of: string | number;
  light: number;
}

/** A part of the land that has a name. */
export interface Region {
  id: number;
  name: string;
  place: Point;
  size: number;
}

/** Returns the names that have room, those of regions first when the land is far. */
export function namesOn(
  { view, lights, isFar }: Picture,
  nodes: ReadonlyMap<number, ShownNode>,
  regions: readonly Region[],
  frame: Box,
  widthOf: (text: string, isRegion: boolean) => number,
): Placed<Name>[] {
  const named = isFar
    ? regions
        .filter(({ name }) => name !== "")
        .sort((one, other) => other.size - one.size)
        .map(({ id, name, place }) => ({
          text: name,
          whole: name,
          of: id,
          light: 0,
          at: onScreen(view, place),
          width: widthOf(name, true),
          height: LINE,
          beside: null,
        }))
    : [];
  const thoughts = lights.toReversed().flatMap((light) => {
    const node = nodes.get(light.number);
    if (node === undefined || !node.label) {
      return [];
    }
    const whole = nameOf(node);
    const text = shortened(whole, Math.min(LONGEST, SHARE * (frame.right - frame.left)));
    const wish = { at: onScreen(view, light), width: widthOf(text, false), height: LINE, beside: GAP };
    return [{ ...wish, text, whole, of: node.key, light: light.light }];
  });
  return placeNames<Name>([...named, ...thoughts], frame, named.length + (isFar ? MOST_FAR : MOST_NAMES));
}
