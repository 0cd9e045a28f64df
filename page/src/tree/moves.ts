// Moves, renames, deletes and makes notes and folders, each with its undo.

import { ask } from "../api/client.ts";
import type { MoveContent, MoveDocument, PlaceChoice } from "../api/schema.ts";
import { spaceId } from "../api/space.ts";
import { findPosts } from "../posting/asking.ts";
import { opened } from "../shell/beside.ts";
import { tell } from "../shell/notice.tsx";
import { leaveNote } from "../shell/route.ts";
import { writeAheadAfter } from "../shell/written_ahead.ts";
import { openNew, spaceOfNew } from "../spaces/new_notes.ts";
import { texts } from "../texts/texts.ts";
import { type Arranged, arranging, createNote } from "./arranging.ts";
import { lastPart, parentOf } from "./paths.ts";
import { focusedNext, reveal, unselect } from "./state.ts";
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

export async function makeFolder(folder: string, name: string): Promise<void> {
  const { path } = await addFolder(`${folder}/${name}`);
  show(path);
  offerUndo(arrange.madeFolder(lastPart(path)), () => deleteFolder(path));
}

/** Deletes one file or an empty folder at once, and asks first if it is more, or is posted. */
export async function askToDelete(items: readonly Arranged[]): Promise<void> {
  const { files } = await ask("POST /v1/tree/delete", { body: { ...named(items), dry_run: true } });
  const { keys, paths } = named(items);
  const posts = files === 0 ? [] : await findPosts(keys, paths);
  if (files === 0 || (items.length === 1 && keys.length === 1 && posts.length === 0)) {
    await deleteItems(items);
  } else {
    arranging.value = { what: "delete", items, files, posts, run: () => deleteItems(items) };
  }
}

async function deleteItems(items: readonly Arranged[]): Promise<void> {
  const open = opened.value;
  const openPath = open?.source ? `${open.source.name}/${open.source.item}` : "";
  const path = items[0]?.path ?? "";
  const done = await ask("POST /v1/tree/delete", { body: named(items) });
  const step = done.files > 0 ? (await ask("GET /v1/undo", {})).step : null;
  if (
    open !== null &&
    items.some((each) => each.key === open.key || openPath.startsWith(`${each.path}/`))
  ) {
    leaveNote(open.key);
  }
  unselect();
  show(parentOf(path));
  offerUndo(
    step === null ? arrange.removedFolder(lastPart(path)) : trash.moved(done.files),
    async () => {
      if (step !== null) {
        await ask("POST /v1/undo", { body: { step } });
      }
      for (const folder of done.empty_folders) {
        await addFolder(folder);
      }
    },
  );
}

export async function makeUsualNote(name: string): Promise<void> {
  const { key } = await createNote({ text: name.trim() });
  await beginWriting(spaceOfNew.value, key, name);
}

export async function makeNote(folder: string, name: string): Promise<void> {
  const { key } = await ask("POST /v1/tree/notes", { body: { folder, name } });
  await beginWriting(spaceId, key, name);
}

function beginWriting(space: string | null, key: string, name: string): Promise<void> {
  const dialog = document.querySelector<HTMLDialogElement>("dialog[open]");
  dialog?.close(); // it would keep the focus
  const opening = openNew(space, key, "!");
  writeAheadAfter(name, dialog?.querySelector("input")?.value);
  return opening;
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
  const done = await ask("POST /v1/tree/move", { body: { ...named(items), ...change } });
  unselect();
  if (done.files > 0 || Object.keys(done.empty_folders).length > 0) {
    const step = done.files > 0 ? (await ask("GET /v1/undo", {})).step : null;
    show(path);
    offerUndo(done.texts > 0 ? `${said} ${arrange.links(done.texts)}` : said, () =>
      moveBack(done, step),
    );
  }
}

/** The daemon's undo knows files and texts, but neither empty folders nor chosen places. */
async function moveBack(done: MoveDocument, step: number | null): Promise<void> {
  if (step !== null) {
    await ask("POST /v1/undo", { body: { step } });
  }
  for (const [former, path] of Object.entries(done.empty_folders)) {
    await ask("POST /v1/tree/move", {
      body: { paths: [path], to: parentOf(former), name: lastPart(former) },
    });
  }
  for (const [kind, folder] of Object.entries(done.former_places)) {
    await ask("PUT /v1/places", { body: { kind: kind as PlaceChoice["kind"], folder } });
  }
}

function addFolder(path: string) {
  return ask("POST /v1/tree/folders", { body: { path } });
}

function deleteFolder(path: string) {
  return ask("DELETE /v1/tree/folders", { query: { path } });
}

/** Opens the way to a row. Who works in the tree goes on there. */
function show(path: string): void {
  reveal(path);
  focusedNext.value = path;
}

function offerUndo(text: string, undo: () => Promise<unknown>): void {
  const run = async () => {
    await undo();
    tell(texts.undo.done);
  };
  tell(text, { name: texts.common.undo, run, isUndo: true });
}
