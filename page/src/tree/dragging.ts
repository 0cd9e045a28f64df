// Drags rows of the folders into another folder. One of another space gets them only after a question.

import { type Arranged, arranging, spaceOfRows } from "../actions/arranging.ts";
import { canMove } from "../actions/paths.ts";
import type { SpaceId } from "../api/space.ts";
import { canEdit } from "../api/spaces.ts";
import { attempt } from "../shell/notice.tsx";
import { moveInto } from "./moves.ts";
import { concerned, folderAt, isMovable, itemOf, rowAt } from "./selecting.ts";
import { dropFolder, reveal, wayOf } from "./state.ts";

const OPEN_MS = 800; // a folder opens if something is held over it for so long

let dragged: readonly Arranged[] = [];
let target: Arranged | null = null;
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
  const folder = item && folderAt(item);
  const paths = dragged.map(({ path }) => path);
  aimAt(
    folder !== null && (crossesInto(folder.space) || canMove(paths, folder.path)) ? folder : null,
  );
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
  const [items, folder] = [dragged, target];
  endDrag();
  if (folder !== null) {
    event.preventDefault();
    if (folder.space === spaceOfRows(items)) {
      void attempt(() => moveInto(items, folder.path));
    } else {
      arranging.value = { what: "space", items, folder };
    }
  }
}

/** Returns the handlers of an element that takes rows for a space. */
export function dropsFor(space: SpaceId) {
  const accept = (event: DragEvent) => crossesInto(space) && event.preventDefault();
  const onDrop = (event: DragEvent) => {
    if (crossesInto(space)) {
      event.preventDefault();
      arranging.value = { what: "space", items: dragged, folder: { space, key: null, path: "" } };
      endDrag();
    }
  };
  return { onDragEnter: accept, onDragOver: accept, onDrop };
}

export function endDrag(): void {
  dragged = [];
  aimAt(null);
}

function crossesInto(space: SpaceId): boolean {
  return canEdit(space) && dragged.some((each) => each.space !== space);
}

function aimAt(folder: Arranged | null): void {
  target = folder;
  const way = folder && wayOf(folder);
  if (way !== dropFolder.value) {
    dropFolder.value = way;
    clearTimeout(opening);
    opening =
      folder === null
        ? undefined
        : setTimeout(() => reveal(`${folder.path}/`, folder.space), OPEN_MS);
  }
}
