// Reads mind maps and links from the kept notes, and applies to those the requests that wait.

import { blake2b } from "@noble/hashes/blake2.js";
import { sha256 } from "@noble/hashes/sha2.js";
import type { EdgeDocument, MindMapDocument, Neighbour } from "../api/schema.ts";
import type { Edit } from "../mind_map/edits.ts";
import { type Entry, madeNode, type Note, trashed } from "./storage.ts";

export const BATCH = "POST /v1/batch";
export const MAP_EDITS = /^POST \/v1\/mind-maps\/[^/]+\/edits$/;
/** The types of the edges that are kept with their source. */
export const KEPT_EDGES = ["child", "related"];

type Notes = ReadonlyMap<string, Note>;

/** A line of `POST /v1/batch`, as far as the page writes them. */
export type BatchLine =
  | { op: "put_edge"; from: string; to: string; type: string }
  | { op: "delete_edge"; id: string }
  | { op: "merge_node"; key: string; into: string }
  | { op: "patch_node"; key: string; network: string }
  | { op: "add_node" | "delete_map" | "restore_node"; key: string };

/** Returns the commands or the edits of a mind map that a request has. */
export function changesIn({ request = "", body = "" }: Partial<Entry>): (BatchLine | Edit)[] {
  if (request === BATCH) {
    return body
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line));
  }
  return MAP_EDITS.test(request) ? JSON.parse(body).edits : [];
}

/** Returns what was typed for a request, which nothing else keeps. */
export function typedIn(entry: Entry): string[] {
  return changesIn(entry).flatMap((each) =>
    each.op === "add" || each.op === "rename"
      ? [each.label, ...("body" in each && each.body ? [each.body] : [])]
      : [],
  );
}

/** Returns the entries that no later one undoes. An undo can be undone, too. */
export function withoutUndone(entries: readonly Entry[]): Entry[] {
  const undone = new Set<number | undefined>();
  const isInForce = ({ number, undoes }: Entry) => !undone.has(number) && undone.add(undoes);
  return entries.toReversed().filter(isInForce).reverse();
}

/** Returns the notes that a request changes, as they are after it. */
export function requested(notes: Notes, entry: Entry): Note[] {
  const changed = new Map<string, Note>();
  const get = (key: string) => changed.get(key) ?? notes.get(key);
  const change = (key: string, make: (note: Note) => Partial<Note>) => {
    const note = get(key);
    return note && changed.set(key, { ...note, ...make(note) });
  };
  const cut = (from: string, isCut: (edge: EdgeDocument) => boolean) =>
    change(from, ({ edges = [] }) => ({ edges: edges.filter((each) => !isCut(each)) }));
  const put = (edge: EdgeDocument, after?: string | null) => {
    cut(edge.from, ({ id }) => id === edge.id);
    change(edge.from, ({ edges = [] }) => {
      const at = edges.findIndex(({ to, type }) => to === after && type === edge.type) + 1;
      return { edges: edges.toSpliced(after === null ? 0 : at || edges.length, 0, edge) };
    });
  };
  const at = new Date(entry.time).toISOString();
  for (const each of changesIn(entry)) {
    if (each.op === "put_edge" && each.type === "tagged") {
      change(each.from, ({ tags = [] }) => ({ tags: [...new Set([...tags, each.to])] }));
    } else if (each.op === "put_edge") {
      put(edgeOf(each.from, each.type, each.to));
    } else if (each.op === "delete_edge") {
      const from = edgesIn(notes).find(({ id }) => id === each.id)?.from ?? "";
      cut(from, ({ id }) => id === each.id);
    } else if (each.op === "patch_node") {
      change(each.key, ({ node }) => ({ node: { ...node, network: each.network } }));
    } else if (each.op === "merge_node") {
      const giver = get(each.key);
      change(each.into, (note) => (giver ? merged(note, giver) : {}));
      change(each.key, (note) => trashed(note, entry.time));
    } else if (each.op === "rename") {
      change(each.key, ({ node }) => ({ node: { ...node, label: each.label } }));
    } else if (each.op === "link") {
      put(edgeOf(each.key, "related", each.to));
    } else if (each.op === "unlink") {
      cut(each.key, ({ to, type }) => to === each.to && type === "related");
    } else if (each.op === "add") {
      const node = { ...madeNode(each.key, each.label, at), type: "topic", body: !!each.body };
      changed.set(each.key, { node, text: each.body ?? "", rank: entry.time });
      put(edgeOf(each.parent, "child", each.key), each.after);
    } else if (each.op === "attach") {
      put(edgeOf(each.parent, "child", each.key, { attached: true }), each.after);
    } else if (each.op === "move" || each.op === "delete") {
      const isOwn = ({ to, type }: EdgeDocument) => to === each.key && type === "child";
      const metadata = get(each.from)?.edges?.find(isOwn)?.metadata;
      cut(each.from, isOwn);
      if (each.op === "move") {
        put(edgeOf(each.parent, "child", each.key, metadata), each.after);
      }
    }
  }
  for (const key of Object.keys(entry.known ?? {})) {
    change(key, (note) => trashed(note, entry.time));
  }
  return [...changed.values()];
}

/** The text is that of `joined_text` in the daemon, so that a later edit has the right base. */
function merged({ node, text, tags = [] }: Note, giver: Note): Partial<Note> {
  const { label, metadata } = giver.node;
  const given = giver.text === text ? "" : (giver.text ?? "");
  const parts = [[node.label, given.split("\n")[0]].includes(label) ? "" : label, given];
  const append = (all: string, part: string) =>
    (all && part ? all.replace(/\n?\n?$/, "\n\n") : all) + part;
  return {
    node: { ...node, metadata: { ...metadata, ...node.metadata }, body: true },
    tags: [...new Set([...tags, ...(giver.tags ?? [])])],
    ...(text !== undefined && { text: parts.reduce(append, text) }),
  };
}

/** Returns an edge with the id that `edge_id` gives it in the daemon. */
export function edgeOf(from: string, type: string, to: string, metadata = {}): EdgeDocument {
  const utf8 = new TextEncoder();
  const hash = sha256(utf8.encode([from, type, to].join("\x1f"))).subarray(0, 10);
  const id = btoa(String.fromCharCode(...blake2b(utf8.encode(from), { dkLen: 8 }), ...hash));
  const urlSafe = id.replaceAll("+", "-").replaceAll("/", "_");
  return { id: urlSafe, from, to, type, weight: 1, metadata, created_at: "" };
}

/** Compares two edges by their place among siblings. */
export function byOrder(a: EdgeDocument, b: EdgeDocument): number {
  const order = ({ metadata: { order } }: EdgeDocument) =>
    typeof order === "number" ? order : Number.MAX_VALUE;
  return order(a) - order(b) || a.created_at.localeCompare(b.created_at);
}

export function edgesIn(notes: Notes): EdgeDocument[] {
  return [...notes.values()].flatMap(({ edges = [] }) => edges);
}

/** Returns the kept part of the map below a note, as `GET /v1/mind-maps/{key}` does. */
export function mapOf(notes: Notes, root: string): MindMapDocument | undefined {
  const topics = new Map<string, MindMapDocument["topics"][number]>();
  const waiting: Partial<EdgeDocument>[] = [{ to: root }];
  for (let edge = waiting.pop(); edge; edge = waiting.pop()) {
    const { node, edges = [], isDeleted } = notes.get(edge.to ?? "") ?? {};
    if (node && !isDeleted && !topics.has(node.key)) {
      const { key, label, type, energy, body, source } = node;
      const is_note = /\.md$/i.test(source?.item ?? "") || edge.metadata?.attached === true;
      const parent = edge.from ?? null;
      topics.set(key, { key, label, type, parent, energy: energy.atp, has_body: body, is_note });
      waiting.push(...edges.filter(({ type }) => type === "child").reverse());
    }
  }
  const links = [...topics.keys()]
    .flatMap((key) => notes.get(key)?.edges ?? [])
    .filter(({ type, to }) => type !== "child" && topics.has(to))
    .map(({ from, to, type }) => ({ from, to, type, label: null }));
  const map = { parent: null, topics: [...topics.values()], links, is_truncated: false };
  return topics.size > 0 ? map : undefined;
}

/** Returns the keys of a note and of the topics that go to the trash with it. */
export function withTopics(notes: Notes, root: string): string[] {
  const found = new Set([root]);
  for (const { key, parent, is_note } of mapOf(notes, root)?.topics ?? []) {
    if (!is_note && found.has(parent ?? "")) {
      found.add(key);
    }
  }
  return [...found];
}

/** Returns the `listed` neighbours of a note, with the edges that were drawn or removed since. */
export function neighboursAfter(
  notes: Notes,
  key: string,
  listed: readonly Neighbour[],
  entries: readonly Entry[],
): Neighbour[] {
  const own = edgesIn(notes).filter(({ from, to }) => from === key || to === key);
  const isGone = ({ id, from, to, type }: EdgeDocument) =>
    (KEPT_EDGES.includes(type) && notes.has(from) && notes.has(to)) ||
    own.some((each) => each.id === id) ||
    entries.some(({ key, request, body = "" }) =>
      request?.endsWith("/unlink") ? key === from && JSON.parse(body).to === to : body.includes(id),
    );
  const kept = listed.map((each) => ({
    ...each,
    edges: (each.edges ?? []).filter((edge) => !isGone(edge)),
  }));
  const drawn = own.flatMap((edge) => {
    const node = notes.get(edge.from === key ? edge.to : edge.from)?.node;
    return node ? { node, distance: 1, edges: [edge] } : [];
  });
  return [...kept, ...drawn].filter(({ edges }) => edges.length > 0);
}
