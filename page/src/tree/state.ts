// What is open, selected and focused in the tree.

import { signal } from "@preact/signals";
import type { Arranged } from "../actions/arranging.ts";
import type { SpaceId } from "../api/space.ts";

/** The open branches. Each is named by the way to it: parents can form a ring. */
export const open = signal<ReadonlySet<string>>(new Set());

/** The selected rows of the folders, all of one space, by their ways. */
export const selected = signal<ReadonlyMap<string, Arranged>>(new Map());

/** The way to the folder over which something is dragged that it can take. */
export const dropFolder = signal<string | null>(null);

/** The way to a row that gets the focus as soon as it is shown. */
export const focusedNext = signal<string | null>(null);

/** Returns the name of a folder or file among the rows of all spaces. */
export function wayTo(folder: string, space: SpaceId): string {
  return ["folder", space, folder].join("\n");
}

/** Opens all folders down to a file. */
export function reveal(path: string, space: SpaceId): void {
  const names = path.split("/").slice(0, -1);
  const folders = names.map((_, at) => names.slice(0, at + 1).join("/"));
  const ways = folders.map((folder) => wayTo(folder, space));
  if (!ways.every((way) => open.peek().has(way))) {
    open.value = new Set([...open.peek(), ...ways]);
  }
}

export function unselect(): void {
  selected.value = new Map();
}

export function wayOf({ path, space }: Arranged): string {
  return wayTo(path, space);
}
