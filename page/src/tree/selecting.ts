// Selects rows of the folders, by mouse, keyboard or finger.

import type { Arranged } from "./arranging.ts";
import { selected } from "./state.ts";

const ROW = ".tree-row[data-path]";

/** The path at which a range begins. */
let anchor: string | null = null;

/** Returns the row of a note or folder that an element is in, or whose menu it opens. */
export function rowAt(target: EventTarget | null): HTMLElement | null {
  const line = target instanceof Element ? target.closest("li") : null;
  return line?.querySelector<HTMLElement>(`:scope > :is(${ROW}, [data-key])`) ?? null;
}

export function itemOf({ dataset }: HTMLElement): Arranged {
  return { key: dataset.key ?? null, path: dataset.path ?? "" };
}

/** A notes folder itself stays where it is. */
export function isMovable({ path }: Arranged): boolean {
  return path.includes("/");
}

/** Returns what an action on a row concerns: all selected rows, if it is one of them. */
export function concerned(item: Arranged): Arranged[] {
  return selected.value.has(item.path) ? [...selected.value.values()] : [item];
}

/** Lets the next range begin at a row. */
export function beginAt({ path }: Arranged): void {
  anchor = path;
}

export function toggle(item: Arranged): void {
  const after = new Map(selected.value);
  if (!after.delete(item.path) && isMovable(item)) {
    after.set(item.path, item);
  }
  selected.value = after;
  beginAt(item);
}

/** Toggles a row. A first one is added to the open note, if that was clicked last. */
export function add(item: Arranged): void {
  const row = document.querySelector<HTMLElement>(`${ROW}:has([aria-current])`);
  if (row && selected.value.size === 0 && itemOf(row).path === anchor && anchor !== item.path) {
    toggle(itemOf(row));
  }
  toggle(item);
}

/** Selects the shown rows from the last chosen one to this one, and no others. */
export function selectUpTo(item: Arranged): void {
  const items = [...document.querySelectorAll<HTMLElement>(ROW)].map(itemOf);
  if (!items.some(({ path }) => path === anchor)) {
    beginAt(item);
  }
  const ends = [anchor, item.path].map((end) => items.findIndex(({ path }) => path === end));
  const range = items.slice(Math.min(...ends), Math.max(...ends) + 1).filter(isMovable);
  selected.value = new Map(range.map((each) => [each.path, each]));
}
