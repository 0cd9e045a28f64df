// Puts a request into the outbox while there is no daemon, and answers as that would.

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { isWithin, lastPart, parentOf } from "../actions/paths.ts";
import { Problem } from "../api/client.ts";
import type { MoveContent, NewNote, TreeDeletion } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { sharedFolders } from "../api/spaces.ts";
import { fileNameOf } from "../shell/reading.ts";
import { texts } from "../texts/texts.ts";
import { FOLDERS, PINS } from "./kept.ts";
import { newKey } from "./new_keys.ts";
import { shownFolders, withWaiting } from "./offline.ts";
import { add, type NewEntry } from "./outbox.ts";
import { utf8 } from "./sealing.ts";
import type { Entry, Note } from "./storage.ts";
import { BATCH, changesIn, edgesIn, mapOf, withTopics } from "./stored_graph.ts";
import { pathOf } from "./stored_tree.ts";
import { words } from "./texts.ts";
import { addStep, type Undoable } from "./undoing.ts";
import { broken } from "./wires.ts";

/** Requests with entries of their own, and those that the daemon carries out as they are. */
const QUEUED =
  /^\/v1\/(?:pins\/|edges|batch$|daily-notes\/template$|tree\/(?:folders|notes|move|delete)$|(?:nodes|mind-maps)\/([^/]+)\/(?:relabel|edits|tasks|unlink)$)/;
const BAD_NAME = /[\\/:*?"<>|#^[\]\p{Cc}]|^\.|\.$|^$/u;
const MOST_NAME_BYTES = 240;
const NOTE = /\.md$/i;

/** Answers a request that has not reached the daemon. Throws a `TypeError` if only that can. */
export async function arrangeOffline(
  space: SpaceId,
  address: string,
  { method, body: given }: RequestInit,
): Promise<Response> {
  const [path = "", search] = address.split("?");
  const [, named = lastPart(path)] = QUEUED.exec(path) ?? refuse();
  const tree = new StoredTree(space, await withWaiting(space, true), await shownFolders(space));
  const [key, text] = [decodeURIComponent(named), await new Response(given).text()];
  const isRemoval = method === "DELETE";
  if (path.startsWith(`${PINS}/`)) {
    await add(space, [{ kind: "pin", key, label: tree.note(key).node.label, value: !isRemoval }]);
    return new Response(null, { status: 204 });
  }
  if (path === FOLDERS && isRemoval) {
    await add(space, [folderEntry(new URLSearchParams(search).get("path") ?? "", "")]);
    return new Response(null, { status: 204 });
  }
  if (path === "/v1/batch") {
    await addStep(space, tree.commanding(text));
    return new Response(new Blob([JSON.stringify({ done: true, failed: 0 })]));
  }
  const body = JSON.parse(text || "{}");
  if (path.startsWith("/v1/edges")) {
    const line = isRemoval ? { op: "delete_edge", id: key } : { op: "put_edge", ...body };
    await addStep(space, tree.commanding(JSON.stringify(line)));
    return Response.json({});
  }
  if (path === FOLDERS) {
    await add(space, [folderEntry("", tree.claim(parentOf(body.path), lastPart(body.path)))]);
    return Response.json(body);
  }
  if (path === "/v1/tree/notes") {
    const made = tree.creating(body);
    await add(space, made);
    return Response.json({ key: made[0]?.key });
  }
  if (path === "/v1/tree/move") {
    const step = tree.moving(body);
    await addStep(space, step);
    return Response.json({ files: step.length, texts: 0, empty_folders: {}, former_places: {} });
  }
  if (path === "/v1/tree/delete") {
    const step = tree.deleting(body);
    await (body.dry_run || addStep(space, step));
    const files = new Set([...(body.keys ?? []), ...tree.within(body.paths ?? [])]).size;
    const empty_folders = files > 0 ? [] : step.flatMap(([, undo]) => undo?.folder ?? []);
    return Response.json({ files, empty_folders });
  }
  const step = path.endsWith("/relabel")
    ? tree.relabelling(key, body.label)
    : tree.requesting(body.key ?? key, `${method} ${path}`, text);
  const number = body.dry_run ? null : await addStep(space, [step]);
  return Response.json({ step: number, texts: 0, text_changed: true });
}

/** Makes the entries for a request, and refuses the names that the daemon would refuse. */
class StoredTree {
  private readonly notes: ReadonlyMap<string, Note>;
  private readonly paths: readonly string[];
  private readonly taken: Set<string>;

  constructor(
    private readonly space: SpaceId,
    private readonly withTrash: ReadonlyMap<string, Note>,
    private readonly folders: readonly string[],
  ) {
    this.notes = new Map([...withTrash].filter(([, { isDeleted }]) => !isDeleted));
    this.paths = [...folders, ...[...this.notes.values()].map(({ node }) => pathOf(node))];
    this.taken = new Set(this.paths.map((each) => each.toLowerCase()));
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

  /** Returns the keys of the notes and files in some folders. */
  within(folders: readonly string[]): string[] {
    const isIn = ({ node }: Note) => folders.some((each) => isWithin(pathOf(node), each));
    return [...this.notes.values()].filter(isIn).map(({ node }) => node.key);
  }

  /** The daemon's undo brings no empty folder back, so those have entries of their own. */
  deleting({ keys = [], paths = [] }: TreeDeletion): Undoable[] {
    const ofNote = (key: string): Undoable => [
      { kind: "delete", key, label: this.note(key).node.label, known: this.known([key]) },
    ];
    const ofFolder = (path: string): Undoable[] => {
      const isEmpty = (each: string) => !this.paths.some((other) => parentOf(other) === each);
      const empty = this.folders.filter((each) => isWithin(each, path) && isEmpty(each));
      const removals = empty.map(
        (each): Undoable => [folderEntry(each, ""), folderEntry("", each)],
      );
      const known = this.known(this.within([path.includes("/") ? path : refuse()]));
      const rest: Undoable = [{ ...folderEntry(path, ""), kind: "delete", known }];
      return isEmpty(path) ? removals : [...removals, rest];
    };
    return [...keys.map(ofNote), ...paths.flatMap(ofFolder)];
  }

  /** Describes some nodes and their topics, so that the daemon deletes nothing else. */
  known(keys: readonly string[]): NonNullable<Entry["known"]> {
    const described = keys
      .flatMap((key) => withTopics(this.notes, key))
      .map((key) => {
        const { node, text } = this.note(key);
        const hash = bytesToHex(sha256(utf8(node.body ? (text ?? refuse()) : "")));
        return [key, { label: node.label, metadata: node.metadata, text: hash }];
      });
    return Object.fromEntries(described);
  }

  /** Returns the entries for the lines of a batch. */
  commanding(body: string): Undoable[] {
    const lines = changesIn({ request: BATCH, body });
    const keys = lines.flatMap((each) => ("key" in each ? each.key : []));
    if (lines.every(({ op }) => op === "delete_map")) {
      return this.deleting({ keys });
    }
    if (lines.every(({ op }) => op === "restore_node")) {
      return keys.map((key) => {
        const { label, moved_to } = this.withTrash.get(key)?.node ?? refuse();
        return moved_to ? refuse() : [{ kind: "restore", key, label }];
      });
    }
    const named = lines.flatMap((each) =>
      each.op === "delete_edge"
        ? edgesIn(this.notes).find(({ id }) => id === each.id)?.from
        : Object.values(each).slice(1).reverse(),
    );
    const key = named.find((each) => this.notes.has(each));
    const unnamed = { key: randomKey(""), label: texts.thought.unlinked };
    return [
      key
        ? this.requesting(key, BATCH, body)
        : [{ kind: "request", ...unnamed, request: BATCH, body }],
    ];
  }

  relabelling(key: string, label: string): Undoable {
    return [
      { kind: "label", key, label },
      { kind: "label", key, label: this.note(key).node.label },
    ];
  }

  /** Returns the entry of a request about a note, with what it replaces in the note's mind map. */
  requesting(key: string, request: string, body: string): Undoable {
    const topics = mapOf(this.notes, key)?.topics ?? [];
    const changes = changesIn({ request, body });
    const changed = (op: string) =>
      topics.filter((topic) =>
        changes.some((each) => each.op === op && "key" in each && each.key === topic.key),
      );
    const labels = Object.fromEntries(changed("rename").map(({ key, label }) => [key, label]));
    const known = this.known(changed("delete").flatMap(({ key, is_note }) => (is_note ? [] : key)));
    return [
      { kind: "request", key, label: this.note(key).node.label, request, body, labels, known },
    ];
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
