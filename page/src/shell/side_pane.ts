// The state of a pane beside the note: the sidebar, or the note's panel.

import { signal } from "@preact/signals";
import { remembered } from "./remembered.ts";
import { place } from "./route.ts";

/**
 * From a window of `leastWidth` pixels on, a pane is open until somebody closes it, which the
 * browser remembers. In a narrower one it covers the screen, and closes when a link is followed.
 */
export function sidePane(name: string, leastWidth: number) {
  const room = matchMedia(`(min-width: ${leastWidth}px)`);
  const isClosed = remembered(`${name}-closed`);
  const covers = signal(false);
  const isOpen = signal(false);
  const reset = () => {
    covers.value = !room.matches;
    isOpen.value = room.matches && !isClosed.peek();
  };
  room.addEventListener("change", reset);
  place.subscribe(reset);
  isOpen.subscribe((open) => {
    if (!covers.peek()) {
      isClosed.value = !open;
    }
  });
  return { isOpen, covers };
}
