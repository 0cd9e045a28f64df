// Which part of a map is on the screen.

import type { Box, Point } from "../land/view.ts";

/** A point of the map is at `point * scale + (x, y)` in its frame. */
export interface Viewport extends Point {
  scale: number;
}

export interface Frame {
  width: number;
  height: number;
}

const SCALES = { least: 0.02, most: 2.5 };
/** A map opens no smaller than this, even if it does not fit then. */
export const READABLE_SCALE = 0.72;
/** The lower edge has the buttons and suggestions. */
const MARGIN = { left: 28, top: 28, right: 44, bottom: 96 };

/** Shows all of `bounds` if `leastScale` allows it, and else as much as fits around the root. */
export function fitted(bounds: Box, root: Box, frame: Frame, leastScale = SCALES.least): Viewport {
  const width = frame.width - MARGIN.left - MARGIN.right;
  const height = frame.height - MARGIN.top - MARGIN.bottom;
  const fitting = Math.min(
    width / (bounds.right - bounds.left),
    height / (bounds.bottom - bounds.top),
  );
  const scale = Math.min(Math.max(fitting, leastScale), 1);
  const x = MARGIN.left + (width - scale * (bounds.left + bounds.right)) / 2;
  const y = MARGIN.top + height / 2;
  const fitsInHeight = scale * (bounds.bottom - bounds.top) <= height + 1;
  const middle = fitsInHeight ? (bounds.top + bounds.bottom) / 2 : 0;
  return revealing({ x, y: y - scale * middle, scale }, root, frame);
}

/** Pans as little as is needed to show a box. Its top left corner wins if it is too large. */
export function revealing({ x, y, scale }: Viewport, box: Box, frame: Frame): Viewport {
  const within = (at: number, least: number, most: number) => Math.max(Math.min(at, most), least);
  return {
    x: within(x, MARGIN.left - box.left * scale, frame.width - MARGIN.right - box.right * scale),
    y: within(y, MARGIN.top - box.top * scale, frame.height - MARGIN.bottom - box.bottom * scale),
    scale,
  };
}

export function panned(viewport: Viewport, across: number, down: number): Viewport {
  return { ...viewport, x: viewport.x + across, y: viewport.y + down };
}

/** Zooms so that what is at a point of the frame stays there. */
export function zoomed({ x, y, scale }: Viewport, at: Point, factor: number): Viewport {
  const next = Math.min(Math.max(scale * factor, SCALES.least), SCALES.most);
  const ratio = next / scale;
  return { x: at.x - (at.x - x) * ratio, y: at.y - (at.y - y) * ratio, scale: next };
}

/** Returns the part of the map in the frame, and `extra` frames around it. */
export function visible({ x, y, scale }: Viewport, { width, height }: Frame, extra = 0): Box {
  return {
    left: (-x - extra * width) / scale,
    top: (-y - extra * height) / scale,
    right: (-x + (1 + extra) * width) / scale,
    bottom: (-y + (1 + extra) * height) / scale,
  };
}

export function contains(outer: Box, inner: Box): boolean {
  const across = outer.left <= inner.left && inner.right <= outer.right;
  return across && outer.top <= inner.top && inner.bottom <= outer.bottom;
}
