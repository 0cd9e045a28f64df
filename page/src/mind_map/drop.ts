// Decides where a dragged branch lands.

import type { Box, Point } from "../land/view.ts";
import { beside, lastChildOf, type Position } from "./edits.ts";
import { isWithin, type Side, type Tree } from "./tree.ts";

/** A topic on the screen. */
export interface Target {
  key: string;
  box: Box;
  side: Side;
}

export interface Drop extends Target {
  where: "before" | "after" | "into";
}

/** Pixels from a topic beyond which a drop is cancelled. */
const REACH = 90;
/** The share of a topic's height, at its top and at its bottom, that means "next to it". */
const EDGE = 0.27;

/** Returns the drop at a point, or null if the branch `dragged` cannot go there. */
export function dropAt(
  tree: Tree,
  dragged: string,
  targets: readonly Target[],
  { x, y }: Point,
): Drop | null {
  let [best, least] = [null as Target | null, REACH];
  for (const target of targets) {
    const { left, top, right, bottom } = target.box;
    const distance = Math.hypot(Math.max(left - x, x - right, 0), Math.max(top - y, y - bottom, 0));
    if (distance < least) {
      [best, least] = [target, distance];
    }
  }
  if (best === null || !tree.topics.has(best.key) || isWithin(tree, best.key, dragged)) {
    return null;
  }
  const { left, top, right, bottom } = best.box;
  const isOutside = best.side === "right" ? x > right : x < left;
  const share = (y - top) / (bottom - top);
  const isInto = best.key === tree.root || isOutside || (share > EDGE && share < 1 - EDGE);
  return { ...best, where: isInto ? "into" : share < 0.5 ? "before" : "after" };
}

export function positionOf(tree: Tree, { key, where }: Drop): Position {
  return where === "into" ? lastChildOf(tree, key) : beside(tree, key, where);
}
