// Moves, renames, deletes and makes notes and folders, each with its undo.

import { type Arranged, arranging, createNote, spaceOfRows } from "../actions/arranging.ts";
import { findPosts } from "../actions/asking.ts";
import { lastPart, parentOf } from "../actions/paths.ts";
import { ask } from "../api/client.ts";
import type { MoveContent, MoveDocument, PlaceChoice } from "../api/schema.ts";
import type { NodeRef, SpaceId } from "../api/space.ts";
import { opened } from "../shell/beside.ts";
import { tell } from "../shell/notice.tsx";
import { leaveNote, openNote } from "../shell/route.ts";
import { writeAheadAfter } from "../shell/written_ahead.ts";
import { texts } from "../texts/texts.ts";
import { focusedNext, reveal, unselect, wayTo } from "./state.ts";
import { arrange, trash } from "./texts.ts";

const NOTE = /\.md$/i;

/** Returns what the tree calls a file or folder. */
export function shownName({ key, path }: Arranged): string {
  return key === null ? lastPart(path) : lastPart(path).replace(NOTE, "");
}

export async function moveInto(items: readonly Arranged[], to: string): Promise<void> {
  const path = `${to}/${lastPart(items[0]?.path ?? "")}`;
  await send(items, { to }, path, arrange.moved(items.length, lastPart(to)));
}

export async function rename(item: Arranged, name: string): Promise<void> {
  const ending = item.key === null ? "" : (NOTE.exec(item.path)?.[0] ?? "");
  const path = `${parentOf(item.path)}/${name.trim()}${ending}`;
  await send([item], { name }, path, arrange.renamed(name.trim()));
}

export async function makeFolder({ space, path: folder }: Arranged, name: string): Promise<void> {
  const { path } = await addFolder(space, `${folder}/${name}`);
  show(space, path);
  offerUndo(arrange.madeFolder(lastPart(path)), () => deleteFolder(space, path));
}

/** Deletes one file or an empty folder at once, and asks first if it is more, or is posted. */
export async function askToDelete(items: readonly Arranged[]): Promise<void> {
  const space = spaceOfRows(items);
  const { files } = await ask("POST /v1/tree/delete", {
    space,
    body: { ...named(items), dry_run: true },
  });
  const { keys, paths } = named(items);
  const posts = files === 0 ? [] : await findPosts(space, keys, paths);
  if (files === 0 || (items.length === 1 && keys.length === 1 && posts.length === 0)) {
    await deleteItems(items);
  } else {
    arranging.value = { what: "delete", items, files, posts, run: () => deleteItems(items) };
  }
}

async function deleteItems(items: readonly Arranged[]): Promise<void> {
  const [space, open] = [spaceOfRows(items), opened.value];
  const openPath = open?.source ? `${open.source.name}/${open.source.item}` : "";
  const path = items[0]?.path ?? "";
  const done = await ask("POST /v1/tree/delete", { space, body: named(items) });
  const step = done.files > 0 ? (await ask("GET /v1/undo", { space })).step : null;
  if (
    open?.space === space &&
    items.some((each) => each.key === open.key || openPath.startsWith(`${each.path}/`))
  ) {
    leaveNote(open);
  }
  unselect();
  show(space, parentOf(path));
  offerUndo(
    step === null ? arrange.removedFolder(lastPart(path)) : trash.moved(done.files),
    async () => {
      if (step !== null) {
        await ask("POST /v1/undo", { space, body: { step, selective: true } });
      }
      for (const folder of done.empty_folders) {
        await addFolder(space, folder);
      }
    },
  );
}

export async function makeUsualNote(space: SpaceId, name: string): Promise<void> {
  const { key } = await createNote(space, { text: name.trim() });
  beginWriting({ space, key }, name);
}

export async function makeNote(
  { space, path: folder }: Arranged,
  name: string,
  typed = name,
): Promise<void> {
  const { key } = await ask("POST /v1/tree/notes", { space, body: { folder, name } });
  beginWriting({ space, key }, typed);
}

function beginWriting(note: NodeRef, name: string): void {
  const dialog = document.querySelector<HTMLDialogElement>("dialog[open]");
  dialog?.close(); // it would keep the focus
  openNote(note, "!");
  writeAheadAfter(name, dialog?.querySelector("input")?.value);
}

function named(items: readonly Arranged[]): { keys: string[]; paths: string[] } {
  return {
    keys: items.flatMap(({ key }) => key ?? []),
    paths: items.flatMap((item) => (item.key === null ? item.path : [])),
  };
}

async function send(
  items: readonly Arranged[],
  change: MoveContent,
  path: string,
  said: string,
): Promise<void> {
  const space = spaceOfRows(items);
  const done = await ask("POST /v1/tree/move", { space, body: { ...named(items), ...change } });
  unselect();
  if (done.files > 0 || Object.keys(done.empty_folders).length > 0) {
    const step = done.files > 0 ? (await ask("GET /v1/undo", { space })).step : null;
    show(space, path);
    offerUndo(done.texts > 0 ? `${said} ${arrange.links(done.texts)}` : said, () =>
      moveBack(space, done, step),
    );
  }
}

/** The daemon's undo knows files and texts, but neither empty folders nor chosen places. */
async function moveBack(space: SpaceId, done: MoveDocument, step: number | null): Promise<void> {
  if (step !== null) {
    await ask("POST /v1/undo", { space, body: { step, selective: true } });
  }
  for (const [former, path] of Object.entries(done.empty_folders)) {
    await ask("POST /v1/tree/move", {
      space,
      body: { paths: [path], to: parentOf(former), name: lastPart(former) },
    });
  }
  for (const [kind, folder] of Object.entries(done.former_places)) {
    await ask("PUT /v1/places", { space, body: { kind: kind as PlaceChoice["kind"], folder } });
  }
}

function addFolder(space: SpaceId, path: string) {
  return ask("POST /v1/tree/folders", { space, body: { path } });
}

function deleteFolder(space: SpaceId, path: string) {
  return ask("DELETE /v1/tree/folders", { space, query: { path } });
}

/** Opens the way to a row. Who works in the tree goes on there. */
function show(space: SpaceId, path: string): void {
  reveal(path, space);
  focusedNext.value = wayTo(path, space);
}

function offerUndo(text: string, undo: () => Promise<unknown>): void {
  const run = async () => {
    await undo();
    tell(texts.undo.done);
  };
  tell(text, { name: texts.common.undo, run, isUndo: true });
}
