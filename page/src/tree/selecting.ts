// Selects rows of the folders, by mouse, keyboard or finger.

import type { Arranged } from "../actions/arranging.ts";
import { parentOf } from "../actions/paths.ts";
import { selected, wayOf } from "./state.ts";

const ROW = ".tree-row[data-path]";

/** The way to the row at which a range begins. */
let anchor: string | null = null;

/** Returns the row of a note or folder that an element is in, or whose menu it opens. */
export function rowAt(target: EventTarget | null): HTMLElement | null {
  const line = target instanceof Element ? target.closest("li") : null;
  return line?.querySelector<HTMLElement>(`:scope > :is(${ROW}, [data-key])`) ?? null;
}

export function itemOf({ dataset }: HTMLElement): Arranged {
  return { space: dataset.space ?? null, key: dataset.key ?? null, path: dataset.path ?? "" };
}

/** A notes folder itself stays where it is. */
export function isMovable({ path }: Arranged): boolean {
  return path.includes("/");
}

/** Returns what an action on a row concerns: all selected rows, if it is one of them. */
export function concerned(item: Arranged): Arranged[] {
  return selected.value.has(wayOf(item)) ? [...selected.value.values()] : [item];
}

/** Lets the next range begin at a row. */
export function beginAt(item: Arranged): void {
  anchor = wayOf(item);
}

/** A row of another space begins a new selection. */
export function toggle(item: Arranged): void {
  const after = new Map([...selected.value].filter(([, { space }]) => space === item.space));
  if (!after.delete(wayOf(item)) && isMovable(item)) {
    after.set(wayOf(item), item);
  }
  selected.value = after;
  beginAt(item);
}

/** Toggles a row. A first one is added to the open note, if that was clicked last. */
export function add(item: Arranged): void {
  const row = document.querySelector<HTMLElement>(`${ROW}:has([aria-current])`);
  if (row && selected.value.size === 0 && wayOf(itemOf(row)) === anchor && anchor !== wayOf(item)) {
    toggle(itemOf(row));
  }
  toggle(item);
}

/** Selects the shown rows of its space from the last chosen one to this one, and no others. */
export function selectUpTo(item: Arranged): void {
  const items = [...document.querySelectorAll<HTMLElement>(ROW)]
    .map(itemOf)
    .filter(({ space }) => space === item.space);
  if (!items.some((each) => wayOf(each) === anchor)) {
    beginAt(item);
  }
  const ends = [anchor, wayOf(item)].map((end) => items.findIndex((each) => wayOf(each) === end));
  const range = items.slice(Math.min(...ends), Math.max(...ends) + 1).filter(isMovable);
  selected.value = new Map(range.map((each) => [wayOf(each), each]));
}

/** Returns a folder itself, or the folder of a file. */
export function folderAt(item: Arranged): Arranged {
  return item.key === null ? item : { ...item, key: null, path: parentOf(item.path) };
}
