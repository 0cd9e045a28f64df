// Which part of the land is seen, and where on the screen it is.

import { LAST } from "../api/columns.ts";

export interface Point {
  x: number;
  y: number;
}

/** The point of the land in the middle of the screen, and the pixels of one unit. */
export interface View extends Point {
  scale: number;
}

/** A rectangle, in pixels or in units of the land. */
export interface Box {
  left: number;
  top: number;
  right: number;
  bottom: number;
}

const CLOSEST = 0.25; // pixels of one unit: neighbours are some hundred pixels apart
const MOST_CUT = 1.7;
const LEAST_SHOWN = LAST / 3; // units: a land of few thoughts is not enlarged until only its coast is seen

/** Returns where a point of the land is on a screen whose middle is at 0, 0. */
export function onScreen(view: View, { x, y }: Point): Point {
  return { x: (x - view.x) * view.scale, y: (y - view.y) * view.scale };
}

/** Returns the point of the land at a place of the screen. */
export function onLand(view: View, { x, y }: Point): Point {
  return { x: view.x + x / view.scale, y: view.y + y / view.scale };
}

/**
 * Returns the view in which `box` of the land just fits into `frame` of the screen.
 *
 * On a narrow screen some of both sides is cut off: names would have no room otherwise.
 */
export function fitting(box: Box, frame: Box, mayCut = true): View {
  const across = (frame.right - frame.left) / Math.max(box.right - box.left, LEAST_SHOWN);
  const down = (frame.bottom - frame.top) / Math.max(box.bottom - box.top, LEAST_SHOWN);
  const isTall = frame.bottom - frame.top > frame.right - frame.left;
  const scale = Math.min(isTall && mayCut ? across * MOST_CUT : across, down);
  const middle = { x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2 };
  return placed(middle, frame, scale);
}

/** Returns the view that shows a point of the land in the middle of a frame. */
export function placed(point: Point, frame: Box, scale: number): View {
  return {
    x: point.x - (frame.left + frame.right) / 2 / scale,
    y: point.y - (frame.top + frame.bottom) / 2 / scale,
    scale,
  };
}

/** Moves what is seen by some pixels. The middle stays on the land. */
export function moved(view: View, across: number, down: number): View {
  const within = (value: number) => Math.min(Math.max(value, 0), LAST);
  return { ...view, x: within(view.x - across / view.scale), y: within(view.y - down / view.scale) };
}

/** Enlarges what is seen; the land under `at` stays where it is. */
export function zoomed(view: View, at: Point, factor: number, farthest: number): View {
  const scale = Math.min(Math.max(view.scale * factor, farthest), Math.max(CLOSEST, farthest));
  const fixed = onLand(view, at);
  return { x: fixed.x - at.x / scale, y: fixed.y - at.y / scale, scale };
}

/** Returns the view on the way from one to another; `share` goes from 0 to 1. */
export function between(from: View, to: View, share: number): View {
  const scale = from.scale * (to.scale / from.scale) ** share;
  // The pixels between both ends shrink evenly, so a flight is as quick near its end.
  const way = Math.abs(to.scale / from.scale - 1) < 1e-9 ? share : (1 / from.scale - 1 / scale) / (1 / from.scale - 1 / to.scale);
  return { x: from.x + (to.x - from.x) * way, y: from.y + (to.y - from.y) * way, scale };
}
