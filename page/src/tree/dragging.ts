// Drags rows of the folders into another folder. One of another space gets them only after a question.

import { type Arranged, arranging, spaceOfRows } from "../actions/arranging.ts";
import { loadMove } from "../actions/load_move.ts";
import { canMove, isWithin } from "../actions/paths.ts";
import { ask } from "../api/client.ts";
import type { SpaceId } from "../api/space.ts";
import { canEdit } from "../api/spaces.ts";
import { loadPart } from "../shell/loading.ts";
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
  if (row !== null && event.dataTransfer !== null && isDraggable(itemOf(row))) {
    dragged = concerned(itemOf(row));
    // Safari drags nothing without data. The paths stay in the page.
    event.dataTransfer.setData("application/x-fractality-rows", "rows");
    event.dataTransfer.effectAllowed = "all";
  }
}

/** A note without a file has no path. */
function isDraggable(item: Arranged): boolean {
  return isMovable(item) || (item.key !== null && item.path === "");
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
      void attempt(() => askToCross(items, folder));
    }
  }
}

/** Returns the handlers of an element that takes rows for a space. */
export function dropsFor(space: SpaceId) {
  const accept = (event: DragEvent) => crossesInto(space) && event.preventDefault();
  const onDrop = (event: DragEvent) => {
    if (crossesInto(space)) {
      event.preventDefault();
      const items = dragged;
      void attempt(() => askToCross(items, { space, key: null, path: "" }));
      endDrag();
    }
  };
  return { onDragEnter: accept, onDragOver: accept, onDrop };
}

/** Files move on the disk. A note that is not there, or cannot arrive there, moves by its key. */
async function askToCross(items: readonly Arranged[], folder: Arranged): Promise<void> {
  const read = async (space: SpaceId) => (await ask("GET /v1/notes-folders", { space })).items;
  const [from, to] = await Promise.all([read(spaceOfRows(items)), read(folder.space)]);
  const [{ space = null, key = null, path = "" } = {}] = items;
  const isOnDisk = to.length > 0 && from.some(({ source }) => isWithin(path, source));
  if (isOnDisk || items.length > 1 || key === null) {
    arranging.value = { what: "space", items, folder };
  } else {
    const { askToMoveNote } = await loadPart(loadMove);
    await askToMoveNote({ space, key }, folder.space);
  }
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
