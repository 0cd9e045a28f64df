// Moves, renames and makes notes and folders, each with its undo.

import { ask } from "../api/client.ts";
import type { MoveContent, MoveDocument, PlaceChoice } from "../api/schema.ts";
import { hasTree } from "../shell/beside.ts";
import { tell } from "../shell/notice.tsx";
import { go } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import type { Arranged } from "./arranging.ts";
import { lastPart, parentOf } from "./paths.ts";
import { focusedNext, reveal, unselect } from "./state.ts";
import { arrange } from "./texts.ts";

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

export async function removeFolder(path: string): Promise<void> {
  await deleteFolder(path);
  show(parentOf(path));
  offerUndo(arrange.removedFolder(lastPart(path)), () => addFolder(path));
}

export async function makeNote(folder: string, name: string): Promise<void> {
  const { key } = await ask("POST /v1/tree/notes", { body: { folder, name } });
  if (matchMedia("(max-width: 760px)").matches) {
    hasTree.value = false; // it would cover the note
  }
  go("thought", key, "!");
}

async function send(
  items: readonly Arranged[],
  change: MoveContent,
  path: string,
  said: string,
): Promise<void> {
  const keys = items.flatMap(({ key }) => key ?? []);
  const paths = items.flatMap((item) => (item.key === null ? item.path : []));
  const done = await ask("POST /v1/tree/move", { body: { keys, paths, ...change } });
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
