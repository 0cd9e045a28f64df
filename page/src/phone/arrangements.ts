// Puts moves, deletions and pins into the outbox while there is no daemon, and answers as that would.

import { isWithin, lastPart, parentOf } from "../actions/paths.ts";
import { Problem } from "../api/client.ts";
import type { MoveContent, NewNote, TreeDeletion } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { sharedFolders } from "../api/spaces.ts";
import { fileNameOf } from "../shell/reading.ts";
import { FOLDERS, keptAt, PINS } from "./kept.ts";
import { newKey } from "./new_keys.ts";
import { shownFolders, shownNotes } from "./offline.ts";
import { add, type NewEntry } from "./outbox.ts";
import type { Note } from "./storage.ts";
import { pathOf } from "./stored_tree.ts";
import { words } from "./texts.ts";
import { broken } from "./wires.ts";

const ARRANGING = /^\/v1\/(?:pins\/|batch$|tree\/(?:folders|notes|move|delete)$)/;
const BAD_NAME = /[\\/:*?"<>|#^[\]\p{Cc}]|^\.|\.$|^$/u;
const MOST_NAME_BYTES = 240;
const NOTE = /\.md$/i;

/** An entry, and the one that undoes it. */
type Undoable = [NewEntry, NewEntry];

/** The entries that undo each step. Its number is negative, unlike those of the daemon. */
const undoing: NewEntry[][] = [];
let isUndoOffered = true;

/** Answers a request that has not reached the daemon. Throws a `TypeError` if only that can. */
export async function arrangeOffline(
  space: SpaceId,
  address: string,
  request: RequestInit,
): Promise<Response> {
  const [path = "", search] = address.split("?");
  const notes = await (ARRANGING.test(path) ? shownNotes(space) : refuse());
  const taken = [
    ...(await shownFolders(space)),
    ...[...notes.values()].map(({ node }) => pathOf(node)),
  ];
  const tree = new StoredTree(space, notes, taken);
  const isRemoval = request.method === "DELETE";
  if (path.startsWith(`${PINS}/`)) {
    const { node } = tree.note(decodeURIComponent(lastPart(path)));
    await add(space, [{ kind: "pin", key: node.key, label: node.label, value: !isRemoval }]);
    return new Response(null, { status: 204 });
  }
  if (path === FOLDERS && isRemoval) {
    await add(space, [folderEntry(new URLSearchParams(search).get("path") ?? "", "")]);
    return new Response(null, { status: 204 });
  }
  if (path === "/v1/batch") {
    const lines = (await (request.body as Blob).text()).trim().split("\n");
    const keys = lines
      .map((line) => JSON.parse(line))
      .map(({ op, key }) => (op === "delete_map" ? key : refuse()));
    await addStep(space, tree.deleting({ keys }));
    return new Response(
      new Blob([JSON.stringify({ done: true, applied: keys.length, failed: 0 })]),
    );
  }
  const body = JSON.parse(request.body as string);
  if (path === FOLDERS) {
    await add(space, [folderEntry("", tree.claim(parentOf(body.path), lastPart(body.path)))]);
    return Response.json(body);
  }
  if (path === "/v1/tree/notes") {
    const made = tree.creating(body);
    await add(space, made);
    return Response.json({ key: made[0]?.key });
  }
  const step = path === "/v1/tree/move" ? tree.moving(body) : tree.deleting(body);
  await (body.dry_run || addStep(space, step));
  const empty_folders = path === "/v1/tree/move" ? {} : [];
  return Response.json({ files: step.length, texts: 0, empty_folders, former_places: {} });
}

async function addStep(space: SpaceId, step: readonly Undoable[]): Promise<void> {
  await add(
    space,
    step.map(([entry]) => entry),
  );
  undoing.push(step.map(([, undo]) => undo).reverse());
  isUndoOffered = step.length === 0;
}

/** Answers a request to `/v1/undo` if it is about a step of the outbox, also once there is a link. */
export function undoAnswer(
  space: SpaceId,
  { method, body }: RequestInit,
): Promise<Response> | null {
  if (method === "GET") {
    const answer = isUndoOffered ? null : Response.json({ step: -undoing.length, first: [] });
    isUndoOffered = true;
    return answer && Promise.resolve(answer);
  }
  const entries = undoing[-JSON.parse(body as string).step - 1];
  return entries ? add(space, entries).then(() => Response.json({})) : null;
}

/** Makes the entries for a request, and refuses the names that the daemon would refuse. */
class StoredTree {
  private readonly taken: Set<string>;

  constructor(
    private readonly space: SpaceId,
    private readonly notes: ReadonlyMap<string, Note>,
    private readonly paths: readonly string[],
  ) {
    this.taken = new Set(paths.map((each) => each.toLowerCase()));
  }

  note(key: string): Note {
    return this.notes.get(key) ?? refuse();
  }

  /** Throws unless a folder of this space exists, or can be made. */
  checkFolder(folder: string): void {
    if (this.space === null && sharedFolders.value.some(({ path }) => isWithin(folder, path))) {
      refuse();
    }
    for (let each = folder; each && !this.paths.includes(each); each = parentOf(each)) {
      checkName(lastPart(each));
    }
  }

  /** Reserves and returns the path of a name in a folder, for what is at `former`. */
  claim(folder: string, name: string, ending = "", former = ""): string {
    const path = `${folder}/${name}${ending}`;
    this.checkFolder(folder);
    if (lastPart(former) !== name + ending) {
      checkName(name);
    }
    if (this.taken.has(path.toLowerCase()) && path.toLowerCase() !== former.toLowerCase()) {
      throw new Problem(words.nameTaken(name), 409);
    }
    this.taken.add(path.toLowerCase());
    return path;
  }

  creating({ folder: top, name: typed }: NewNote): NewEntry[] {
    const path = `${top}/${typed.trim().replace(NOTE, "")}`;
    const [folder, label] = [parentOf(path), lastPart(path)];
    this.claim(folder, label, ".md");
    const key = randomKey(this.space === null ? label : ""); // later members would read its words
    return [
      { kind: "thought", key, label },
      { kind: "move", key, label, folder, name: label },
    ];
  }

  moving({ keys = [], paths = [], to, name: typed }: MoveContent): Undoable[] {
    const ofNote = (key: string): Undoable => {
      const { node } = this.note(key);
      const [path, former, { label }] = [
        pathOf(node),
        fileNameOf(node) ?? lastPart(pathOf(node)),
        node,
      ];
      const ending = NOTE.exec(path)?.[0] ?? "";
      const name = typed?.trim().replace(NOTE, "") ?? former;
      if (path === "") {
        this.checkFolder(to ?? "");
      } else {
        this.claim(to ?? parentOf(path), name, ending, path);
      }
      const move = (folder: string): NewEntry => ({ kind: "move", key, label, folder });
      const rename = (name: string): NewEntry => ({ kind: "label", key, label: name, name });
      return to ? [move(to), move(parentOf(path))] : [rename(name), rename(former)];
    };
    const ofFolder = (path: string): Undoable => {
      const moved = this.claim(to ?? parentOf(path), typed?.trim() ?? lastPart(path), "", path);
      return [folderEntry(path, moved), folderEntry(moved, path)];
    };
    // What is in a folder that moves goes with it.
    const isLoose = (path: string) => !paths.some((each) => path.startsWith(`${each}/`));
    const loose = keys.filter((key) => isLoose(pathOf(this.note(key).node)));
    return [...loose.map(ofNote), ...paths.filter(isLoose).map(ofFolder)];
  }

  /** A folder may hold files that the phone does not know, so only the daemon deletes one. */
  deleting({ keys = [], paths = [] }: TreeDeletion): Undoable[] {
    return (paths.length > 0 ? refuse() : keys).map((key) => {
      const { node, text } = this.note(key);
      const read = node.body ? (text ?? refuse()) : "";
      const known = { read, before: node.metadata, seen: keptAt.value ?? 0 };
      return [
        { kind: "delete", key, label: node.label, ...known },
        { kind: "restore", key, label: node.label },
      ];
    });
  }
}

/** Without a `path` the folder is made, and without a `folder` it is removed. */
function folderEntry(path: string, folder: string): NewEntry {
  return { kind: "folder", key: randomKey(""), label: lastPart(folder || path), path, folder };
}

function checkName(name: string): void {
  if (BAD_NAME.test(name) || new Blob([name]).size > MOST_NAME_BYTES) {
    throw new Problem(words.badName, 400);
  }
}

function randomKey(label: string): string {
  return newKey(label, crypto.getRandomValues(new Uint8Array(5)));
}

function refuse(): never {
  throw broken();
}
