// Drags rows of the folders into another folder, or onto another space.

import { attempt } from "../shell/notice.tsx";
import type { Space } from "../spaces/current.ts";
import { type Arranged, arranging } from "./arranging.ts";
import { moveInto } from "./moves.ts";
import { canMove, parentOf } from "./paths.ts";
import { concerned, isMovable, itemOf, rowAt } from "./selecting.ts";
import { dropFolder, reveal } from "./state.ts";

const OPEN_MS = 800; // a folder opens if something is held over it for so long

let dragged: readonly Arranged[] = [];
let opening: ReturnType<typeof setTimeout> | undefined;

export function beginDrag(event: DragEvent): void {
  const row = rowAt(event.target);
  if (row !== null && event.dataTransfer !== null && isMovable(itemOf(row))) {
    dragged = concerned(itemOf(row));
    // Safari drags nothing without data. The paths stay in the page.
    event.dataTransfer.setData("application/x-fractality-rows", "rows");
    event.dataTransfer.effectAllowed = "all";
  }
}

export function dragOver(event: DragEvent): void {
  const row = rowAt(event.target);
  const item = row?.dataset.path ? itemOf(row) : null;
  const folder = item && (item.key === null ? item.path : parentOf(item.path));
  const paths = dragged.map(({ path }) => path);
  aimAt(folder !== null && canMove(paths, folder) ? folder : null);
  if (dropFolder.value !== null && event.dataTransfer !== null) {
    event.preventDefault();
    event.dataTransfer.dropEffect = "move";
  }
}

export function dragLeave({ currentTarget, relatedTarget }: DragEvent): void {
  if (relatedTarget instanceof Node && !(currentTarget as Node).contains(relatedTarget)) {
    aimAt(null);
  }
}

export function drop(event: DragEvent): void {
  const [items, folder] = [dragged, dropFolder.value];
  endDrag();
  if (folder !== null) {
    event.preventDefault();
    void attempt(() => moveInto(items, folder));
  }
}

/** Returns the handlers of an element that takes rows for a space. */
export function dropsFor(to: Space) {
  const accept = (event: DragEvent) => dragged.length > 0 && event.preventDefault();
  const onDrop = (event: DragEvent) => {
    if (dragged.length > 0) {
      event.preventDefault();
      arranging.value = { what: "space", paths: dragged.map(({ path }) => path), to };
      endDrag();
    }
  };
  return { onDragEnter: accept, onDragOver: accept, onDrop };
}

export function endDrag(): void {
  dragged = [];
  aimAt(null);
}

function aimAt(folder: string | null): void {
  if (folder !== dropFolder.value) {
    dropFolder.value = folder;
    clearTimeout(opening);
    opening = folder === null ? undefined : setTimeout(() => reveal(`${folder}/`), OPEN_MS);
  }
}
