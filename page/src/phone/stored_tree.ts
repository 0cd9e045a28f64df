// Lists and arranges the folders and tags of the kept notes, while there is no daemon to ask.

import { isWithin, lastPart, parentOf, sourceOf } from "../actions/paths.ts";
import type { NodeDocument, TreeEntry } from "../api/schema.ts";
import { type Entry, type Note, trashed } from "./storage.ts";
import { withTopics } from "./stored_graph.ts";

const TAG = "tag:";
const NOTE = /\.md$/i;
const CODE = /^(`{3,}|~{3,})[\s\S]*?^\1|`[^`\n]*`/gm;
const IN_TEXT = /(?<!\S)#([\p{L}\p{N}\p{M}_/-]*[\p{L}_-][\p{L}\p{N}\p{M}_/-]*)/gu;

const byName = new Intl.Collator([], { numeric: true });

/** Whether an entry writes no note, so that the daemon may skip it. */
export function isArrangement({ kind }: Pick<Entry, "kind">): boolean {
  return ["move", "delete", "restore", "pin", "folder", "request", "undo"].includes(kind);
}

/** As `Map.groupBy`, which Safari has only from 17.4 on. */
export function grouped<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): Map<string, Item[]> {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    groups.get(keyOf(item))?.push(item) ?? groups.set(keyOf(item), [item]);
  }
  return groups;
}

/** Returns the path of a node's file, which begins with its source; empty if it has none. */
export function pathOf({ source }: Pick<NodeDocument, "source">): string {
  return source ? `${source.name}/${source.item}` : "";
}

/** Returns the notes that an arrangement changes, as they are after it. */
export function arranged(notes: ReadonlyMap<string, Note>, entry: Entry): Note[] {
  const { kind, key, label, name, folder = "" } = entry;
  if (kind === "folder") {
    return [...notes.values()].flatMap((each) => {
      const path = pathAfter(pathOf(each.node), entry);
      return path === pathOf(each.node) ? [] : placed(each, path);
    });
  }
  if (kind === "delete") {
    return notesAt(notes, Object.keys(entry.known ?? {})).map((each) => trashed(each, entry.time));
  }
  const note = notes.get(key);
  if (note === undefined || kind === "pin" || kind === "undo") {
    return [];
  }
  if (kind === "restore") {
    const all = new Map([...notes].map(([key, each]) => [key, { ...each, isDeleted: false }]));
    const topics = notesAt(all, withTopics(all, key).slice(1));
    return [placed({ ...note, isDeleted: false }, freePath(notes, note)), ...topics];
  }
  const file =
    (!name && lastPart(pathOf(note.node))) || `${(name ?? label).replaceAll("/", " ")}.md`;
  return [placed(note, folder && `${folder}/${file}`)];
}

function notesAt(notes: ReadonlyMap<string, Note>, keys: readonly string[]): Note[] {
  return keys.flatMap((key) => notes.get(key) ?? []);
}

/** Returns the path of a note from the trash, which is numbered if another note has it now. */
function freePath(notes: ReadonlyMap<string, Note>, note: Note): string {
  const others = [...notes.values()].filter((each) => !each.isDeleted && each !== note);
  const taken = new Set(others.map(({ node }) => pathOf(node).toLowerCase()));
  let path = pathOf(note.node);
  for (let count = 1; NOTE.test(path) && taken.has(path.toLowerCase()); count += 1) {
    path = pathOf(note.node).replace(NOTE, ` ${count}$&`);
  }
  return path;
}

function placed({ node: { source: _, ...node }, ...note }: Note, path: string): Note {
  const source = { name: sourceOf(path), item: path.slice(path.indexOf("/") + 1) };
  return { ...note, node: path ? { ...node, source } : node };
}

/** Returns where a path is after an entry that may move a folder. */
function pathAfter(path: string, { path: from, folder }: Entry): string {
  return from && folder && isWithin(path, from) ? folder + path.slice(from.length) : path;
}

/** Returns the paths of all folders after some entries, parents first. */
export function foldersAfter(listed: readonly string[], entries: readonly Entry[]): string[] {
  let folders = [...listed];
  for (const entry of entries) {
    const { path, folder } = entry;
    folders = folders.map((each) => pathAfter(each, entry));
    folders = folders.filter((each) => !path || folder || !isWithin(each, path));
    for (let made = folder ?? ""; made !== ""; made = parentOf(made)) {
      folders.push(made);
    }
  }
  return [...new Set(folders)].sort();
}

/** Returns what is right in a folder, as `GET /v1/tree` does. `below` is empty for the top. */
export function inFolder(
  notes: readonly Note[],
  folders: readonly string[],
  below: string,
): TreeEntry[] {
  const prefix = below && `${below}/`;
  const found = new Map<string, TreeEntry>();
  for (const path of folders.filter((each) => parentOf(each) === below)) {
    found.set(lastPart(path), { ...entry(lastPart(path), null, path), is_empty: true });
  }
  for (const { node } of notes) {
    const path = pathOf(node);
    if (NOTE.test(path) && path.startsWith(prefix)) {
      const [name = "", deeper] = path.slice(prefix.length).split("/");
      const count = (found.get(name)?.count ?? 0) + 1;
      const leaf = entry(name.replace(NOTE, ""), node.key, path);
      found.set(name, deeper ? entry(name, null, prefix + name, count) : leaf);
    }
  }
  return sorted(found.values());
}

/** Returns the nested tags and the notes of a tag. `below` is its key, or empty for the top. */
export function withTag(notes: readonly Note[], below: string): TreeEntry[] {
  const labels = new Map<string, string>();
  const children = new Map<string, Set<string>>();
  const put = (parent: string, key: string, label: string) => {
    children.set(parent, (children.get(parent) ?? new Set<string>()).add(key));
    labels.set(key, label);
  };
  for (const { node, tags = [] } of notes) {
    for (let tag of tags) {
      put(tag, node.key, node.label);
      while (tag !== "") {
        const parent = tag.slice(0, Math.max(0, tag.lastIndexOf("/")));
        put(parent, tag, `#${tag.slice(TAG.length)}`);
        tag = parent;
      }
    }
  }
  const keys = [...(children.get(below) ?? [])];
  return sorted(keys.map((key) => entry(labels.get(key) ?? "", key, key, children.get(key)?.size)));
}

/** Returns the keys of a note's tags after an edit on the phone. The daemon reads the text anew later. */
export function tagsAfter(tags: readonly string[], before: string, after: string): string[] {
  const [had, has] = [tagsIn(before), tagsIn(after)];
  return [...new Set([...tags.filter((each) => !had.has(each)), ...has])];
}

function tagsIn(text: string): Set<string> {
  const found = text.replace(CODE, "").normalize("NFC").toLowerCase().matchAll(IN_TEXT);
  return new Set([...found].map(([, name = ""]) => TAG + name.replace(/^\/+|\/+$/g, "")));
}

function entry(name: string, key: string | null, below: string, count = 0): TreeEntry {
  return { name, key, below, count, is_empty: false };
}

/** Folders and those with children come first. */
function sorted(entries: Iterable<TreeEntry>): TreeEntry[] {
  const isLeaf = ({ key, count }: TreeEntry) => Number(key !== null && count === 0);
  return [...entries].sort((a, b) => isLeaf(a) - isLeaf(b) || byName.compare(a.name, b.name));
}
