// Where a popup menu opens, and which of its items a key leads to.

export interface Size {
  width: number;
  height: number;
}

/** What a menu opens at: a button, or a point, which has no extent. */
export interface Anchor {
  left: number;
  right: number;
  top: number;
  bottom: number;
}

/** Pixels between a menu and the edge of the window. */
export const MARGIN = 8;

/** Returns the upper left corner of a menu: below and to the right if it fits, and always inside the window. */
export function menuCorner(anchor: Anchor, menu: Size, window: Size): { x: number; y: number } {
  const fit = (preferred: number, flipped: number, length: number, room: number) => {
    const last = room - MARGIN - length;
    const start = preferred <= last || flipped < MARGIN ? preferred : flipped;
    return Math.max(MARGIN, Math.min(start, last));
  };
  return {
    x: fit(anchor.left, anchor.right - menu.width, menu.width, window.width),
    y: fit(anchor.bottom, anchor.top - menu.height, menu.height, window.height),
  };
}

/** Returns the index of the next name that begins with `typed`, or -1. One letter, repeated, cycles. */
export function typeAhead(names: readonly string[], current: number, typed: string): number {
  const letters = [...typed.toLowerCase()];
  const isCycling = letters.every((letter) => letter === letters[0]);
  const wanted = (isCycling ? letters.slice(0, 1) : letters).join("");
  const first = Math.max(0, current + Number(isCycling));
  const order = names.map((_, step) => (first + step) % names.length);
  return order.find((index) => names[index]?.toLowerCase().startsWith(wanted)) ?? -1;
}
