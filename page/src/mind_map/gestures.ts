// Pans and zooms a map by mouse, wheel and fingers.

import type { Point } from "../land/view.ts";

/** Pixels that a hand may move within a click. */
export const CLICK_DISTANCE = 6;
const LINE_PIXELS = 30;
/** A notch of a wheel is far more than a step of a touchpad. */
const MOST_ZOOM_PIXELS = 25;

export interface Movable {
  pan: (across: number, down: number) => void;
  /** `at` is a point of the window. */
  zoom: (at: Point, factor: number) => void;
  /** Whether this pointer drags a branch instead. */
  isTaken: (event: PointerEvent) => boolean;
}

/** Listens until `signal` aborts. A pan does not end in a click. */
export function followGestures(element: HTMLElement, map: Movable, signal: AbortSignal): void {
  const pointers = new Map<number, Point>();
  let travelled = 0;

  const down = (event: PointerEvent) => {
    travelled = pointers.size === 0 ? 0 : Number.POSITIVE_INFINITY;
    if (event.button <= 1 && !(event.target as Element).closest("textarea")) {
      pointers.set(event.pointerId, pointOf(event));
    }
  };
  const move = (event: PointerEvent) => {
    const before = pointers.get(event.pointerId);
    if (before === undefined || map.isTaken(event)) {
      return;
    }
    const now = pointOf(event);
    const other = [...pointers].find(([id]) => id !== event.pointerId)?.[1];
    travelled = Math.max(travelled, distance(before, now));
    if (travelled < CLICK_DISTANCE) {
      return;
    }
    pointers.set(event.pointerId, now);
    if (other === undefined) {
      map.pan(now.x - before.x, now.y - before.y);
    } else {
      const middle = { x: (now.x + other.x) / 2, y: (now.y + other.y) / 2 };
      map.pan((now.x - before.x) / 2, (now.y - before.y) / 2);
      map.zoom(middle, distance(now, other) / distance(before, other));
    }
  };
  const up = (event: PointerEvent) => pointers.delete(event.pointerId);
  const click = (event: MouseEvent) => {
    if (travelled >= CLICK_DISTANCE) {
      event.stopPropagation();
    }
  };
  // As in mind-map programs, the wheel scrolls. A touchpad's pinch comes with Ctrl.
  const wheel = (event: WheelEvent) => {
    event.preventDefault();
    const unit = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? LINE_PIXELS : 1;
    const [across, down] = [unit * event.deltaX, unit * event.deltaY];
    if (event.ctrlKey || event.metaKey) {
      const pixels = Math.sign(down) * Math.min(Math.abs(down), MOST_ZOOM_PIXELS);
      map.zoom(pointOf(event), Math.exp(-pixels / 100));
    } else if (event.shiftKey && across === 0) {
      map.pan(-down, 0);
    } else {
      map.pan(-across, -down);
    }
  };

  element.addEventListener("pointerdown", down, { signal });
  addEventListener("pointermove", move, { signal });
  addEventListener("pointerup", up, { signal });
  addEventListener("pointercancel", up, { signal });
  element.addEventListener("click", click, { signal, capture: true });
  element.addEventListener("wheel", wheel, { signal, passive: false });
}

export function pointOf({ clientX, clientY }: MouseEvent): Point {
  return { x: clientX, y: clientY };
}

export function distance(one: Point, other: Point): number {
  return Math.max(Math.hypot(one.x - other.x, one.y - other.y), 1);
}
