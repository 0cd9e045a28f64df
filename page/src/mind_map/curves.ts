// The SVG paths of branches and cross links.

import type { Box } from "../land/view.ts";
import { boundsOf, type Layout, middleOf, type Placed } from "./layout.ts";
import type { CrossLink } from "./tree.ts";

/** From the outer end of a topic to the middle of its fold button. */
export const FOLD_OFFSET = 9;
export const LONGEST_LINK_LABEL = 40;
const LETTER_WIDTH = 7;
const ARROW = 6;
/** Between a cross link and the topics that it passes. */
const CLEARANCE = 44;
/** A link between the two sides passes below the root, not through it. */
const SAG = 90;

/** A cross link: its line, its arrowhead, and its middle. */
export interface Curve {
  path: string;
  head: string;
  x: number;
  y: number;
}

export function round(value: number): number {
  return Math.round(100 * value) / 100;
}

function signOf({ side }: Placed): number {
  return side === "right" ? 1 : -1;
}

export function branchPath(parent: Placed, child: Placed): string {
  const sign = signOf(child);
  const [from, to] = sign > 0 ? [parent.right, child.left] : [parent.left, child.right];
  const x = round(parent.parent === null ? from : from + sign * FOLD_OFFSET);
  const [y, toX, toY] = [round(middleOf(parent)), round(to), round(middleOf(child))];
  // Both arrowheads are at the child: at the parent, those of all children would coincide.
  const { arrow } = child.row.topic;
  const straight = arrow === undefined ? toX : toX - sign * 3 * ARROW;
  const middle = round((x + straight) / 2);
  const line = `M${x} ${y}C${middle} ${y} ${middle} ${toY} ${straight} ${toY}H${toX}`;
  const out = arrow === "out" || arrow === "both" ? arrowhead(toX, toY, sign) : "";
  const tip = toX - sign * (out === "" ? 1.5 : 2.8) * ARROW;
  return line + out + (arrow === "in" || arrow === "both" ? arrowhead(tip, toY, -sign) : "");
}

function arrowhead(x: number, y: number, sign: number): string {
  return `M${x - sign * ARROW} ${y - 4}L${x} ${y}l${-sign * ARROW} 4`;
}

/** Returns a curve between the outer ends of two topics, around those that lie between them. */
export function crossLink(layout: Layout, start: Placed, end: Placed): Curve {
  const [x, y, toX, toY] = [outerEnd(start), middleOf(start), outerEnd(end), middleOf(end)];
  const isOneSide = start.side === end.side;
  // The middle of a cubic curve is an eighth of each end, and three eighths of each control.
  const bow = isOneSide ? (8 * beyond(layout, start, end) - x - toX) / 6 : 0;
  const first = isOneSide ? bow : x + signOf(start) * 2 * CLEARANCE;
  const second = isOneSide ? bow : toX + signOf(end) * 2 * CLEARANCE;
  const sag = isOneSide ? 0 : SAG;
  const controls = [first, y + sag, second, toY + sag / 3, toX, toY];
  return {
    path: `M${round(x)} ${round(y)}C${controls.map(round).join(" ")}`,
    head: arrowhead(round(toX), round(toY), -signOf(end)),
    x: round((x + toX + 3 * (first + second)) / 8),
    y: round((y + toY + sag) / 2),
  };
}

/** Returns the room that the topics and their cross links take. */
export function extentOf(layout: Layout, links: readonly CrossLink[]): Box {
  const middles = links.flatMap(({ from, to, label }) => {
    const [start, end] = [layout.topics.get(from), layout.topics.get(to)];
    if (start === undefined || end === undefined) {
      return [];
    }
    const { x, y } = crossLink(layout, start, end);
    const half = (Math.min(label?.length ?? 0, LONGEST_LINK_LABEL) * LETTER_WIDTH) / 2;
    return { left: x - half, right: x + half, top: y, bottom: y };
  });
  return boundsOf([layout.bounds, ...middles]);
}

function outerEnd(placed: Placed): number {
  const hasButton = placed.parent !== null && placed.row.topic.children.length > 0;
  const end = placed.side === "right" ? placed.right : placed.left;
  return end + signOf(placed) * (hasButton ? 2 * FOLD_OFFSET : 0);
}

/** Returns an x outside all topics whose height is between those of two on one side. */
function beyond({ topics }: Layout, start: Placed, end: Placed): number {
  const [top, bottom] = [Math.min(start.top, end.top), Math.max(start.bottom, end.bottom)];
  let farthest = 0;
  for (const each of topics.values()) {
    if (each.bottom > top && each.top < bottom) {
      farthest = Math.max(farthest, start.side === "right" ? each.right : -each.left);
    }
  }
  return signOf(start) * (farthest + CLEARANCE);
}
