// The notes and answers that a phone keeps, up to the size that the person has set.
// Each space has its own cache of that size.

import { signal } from "@preact/signals";
import type { IDBPTransaction } from "idb";
import { paced } from "../api/pace.ts";
import type { EdgeDocument, ErasureTagDocument, NodeDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { namesIn } from "../editor/property_values.ts";
import { fileNameOf } from "../shell/reading.ts";
import { addressIn, partsOfName, storedName } from "./in_space.ts";
import type { Link } from "./link.ts";
import { DURABLE, type Entry, type Note, type Stores, database, madeNode } from "./storage.ts";
import { KEPT_EDGES, byOrder, requested } from "./stored_graph.ts";
import { arranged, grouped, isArrangement, pathOf, tagsAfter } from "./stored_tree.ts";
import { localDay, whereabouts } from "../tree/whereabouts.ts";

/** Of the size, notes may take this part; the land, pictures and other answers get the rest. */
const FOR_NOTES = 0.75;
const MOST_LISTED = 1000;
/** More would hardly fit, with their texts. */
const NOTES_PER_MEGABYTE = 100;
const EDGES_PER_NOTE = 5; // of each type
const TAGGED = "tagged";
const ALIVE = 100;
const PREPARED_MS = 600_000;
export const COMING_DAYS = "/v1/phones/daily-notes";
export const FOLDERS = "/v1/tree/folders";
export const PINS = "/v1/pins";
export const FILES = "/v1/nodes?order=updated&type=file";
export const TRASH = "/v1/nodes?order=updated&trash=true";
export const UNFILED = `/v1/tree?tree=unfiled&limit=${MOST_LISTED}`;
/** Stands for the hash of a file that was added on the phone, with the number of its entry. */
export const WAITING_FILE = "/v1/files/waiting-";
export const READ = "/v1/nodes/read";
const FROM_DAEMON = ["pairing", "notes", "answers", "numbers"] as const;

const OF_THE_PHONE = ["entries", "megabytes"];

type Writing = IDBPTransaction<Stores, typeof FROM_DAEMON, "readwrite">;

export const megabytes = signal(50);
/** When the personal notes were last the same as on the daemon. */
export const keptAt = signal<number | undefined>(undefined);
/** When the first note was stored. The app may be closed before it has all of them. */
export const firstKeptAt = signal<number | undefined>(undefined);
export const keptCount = signal(0);

let loading: Promise<void> | undefined;
const bySpace = new Map<SpaceId, Map<string, Note>>();
const trimming = paced(() => trimAll().catch(() => undefined));

/** Reads the size and the times, at the start of the app. */
export async function readKept(): Promise<void> {
  const connection = await database();
  const names = ["megabytes", "keptAt", "firstKeptAt"];
  const [size, last, first] = await Promise.all(names.map((name) => connection.get("numbers", name)));
  [megabytes.value, keptAt.value, firstKeptAt.value] = [size ?? megabytes.value, last, first];
}

export async function keptNotes(space: SpaceId): Promise<Map<string, Note>> {
  await (loading ??= readNotes().catch((error: unknown) => {
    loading = undefined; // the next connection may work
    throw error;
  }));
  return notesOf(space);
}

async function readNotes(): Promise<void> {
  for (const each of await (await database()).getAll("notes")) {
    const [space, key] = partsOfName(each.node.key);
    notesOf(space).set(key, withKey(each, key));
  }
  count();
}

function notesOf(space: SpaceId): Map<string, Note> {
  const notes = bySpace.get(space) ?? new Map();
  bySpace.set(space, notes);
  return notes;
}

function count(): void {
  keptCount.value = [...bySpace.values()].reduce((sum, { size }) => sum + size, 0);
}

function withKey(note: Note, key: string): Note {
  return key === note.node.key ? note : { ...note, node: { ...note.node, key } };
}

/** Returns the notes that an entry changes, as they are after it. */
export function changedBy(notes: ReadonlyMap<string, Note>, entry: Entry): Note[] {
  const change = entry.kind === "request" ? requested : arranged;
  return isArrangement(entry) ? change(notes, entry) : [after(notes.get(entry.key), entry)];
}

function after(note: Note | undefined, entry: Entry): Note {
  const { kind, key, label, name, time, text, shown } = entry;
  const at = new Date(time).toISOString();
  const begun = shown && { metadata: shown.metadata, ...(shown.source && { source: shown.source }), type: "note" };
  const node = { ...(note?.node ?? madeNode(key, label, at)), ...begun, ...(note && propertyChange(note.node, entry)) };
  const written = kind === "thought" ? "" : (shown?.body ?? text ?? note?.text);
  const { source } = node;
  const renamed = name && source && fileNameOf(node) ? { source: { ...source, item: `${source.item.replace(/[^/]+$/, "")}${name}.md` } } : { label };
  return {
    ...note,
    ...(written === undefined ? {} : { text: written }),
    node: { ...node, ...(kind === "label" && renamed), updated_at: at, body: node.body || Boolean(written) },
    tags: tagsAfter(note?.tags ?? [], ...taggedParts(entry)),
    rank: time,
    isDeleted: false,
  };
}

function propertyChange(node: NodeDocument, { property, value = null }: Entry): Partial<NodeDocument> {
  if (property === undefined) {
    return {};
  }
  const { [property]: _, ...others } = node.metadata;
  const isTitle = property === "title" && value !== null && value !== "";
  return { metadata: value === null ? others : { ...node.metadata, [property]: value }, ...(isTitle && { label: String(value) }) };
}

/** Returns the text that an entry replaces, and the new one, as far as they can have tags. */
function taggedParts({ kind, label, read = "", text = "", property, before, value }: Entry): [string, string] {
  return property === undefined ? [read, kind === "thought" ? label : text] : [namesIn(property, before), namesIn(property, value)];
}

/** Returns the node that stands for the file of an entry. */
export function fileNode({ number, time, file, name = "" }: Entry): NodeDocument {
  const hash = `waiting-${number}`;
  const metadata = { file: { hash, size: file?.size, type: file?.type } };
  return { ...madeNode(hash, name, new Date(time).toISOString()), type: "file", metadata };
}

/** Returns the files that were added to a note on this phone, and that the daemon has. */
export async function sentFiles(space: SpaceId, key: string): Promise<NodeDocument[]> {
  return JSON.parse((await (await keptAnswer(space, WAITING_FILE + key))?.text()) ?? "[]");
}

async function keepSentFile(space: SpaceId, entry: Entry): Promise<void> {
  await keep(space, WAITING_FILE + entry.number, new Response(entry.file), null);
  await keep(space, WAITING_FILE + entry.key, Response.json([...(await sentFiles(space, entry.key)), fileNode(entry)]), null);
}

/** Notes that the daemon has an entry, so that the phone goes on showing it. */
export async function noteTaken(entry: Entry): Promise<void> {
  const space = entry.space ?? null;
  await (entry.file && keepSentFile(space, entry).catch(() => undefined)); // a full phone keeps fewer pictures
  const unsure = entry.kind === "folder" ? {} : { textOf: "" };
  for (const note of changedBy(await keptNotes(space), entry)) {
    await put(space, { ...note, ...unsure });
  }
}

/** Keeps the answer to a GET. `key` is that of a node, if it is this node or its text. */
export async function keep(space: SpaceId, address: string, response: Response, key: string | null): Promise<void> {
  const note = key === null ? undefined : (await keptNotes(space)).get(key);
  if (key === null) {
    const answer = { address: storedName(space, address), body: await response.blob(), time: Date.now() };
    await whilePaired((transaction) => transaction.objectStore("answers").put(answer));
  } else if (!/^\/v1\/nodes\/[^/]+\/body$/.test(address)) {
    await put(space, { ...note, node: await response.json(), rank: Date.now(), isDeleted: false });
  } else if (note) {
    await put(space, { ...note, text: await response.text(), textOf: "" });
  }
  trimming.want();
}

export async function keptAnswer(space: SpaceId, address: string): Promise<Blob | undefined> {
  return (await (await database()).get("answers", storedName(space, address)))?.body;
}

/** Reads the pinned, alive and recent notes anew: those changed up to some days before the last time. */
export async function refresh(link: Link, space: SpaceId, days: number | null): Promise<void> {
  const began = Date.now();
  await followErasures(link, space);
  const prepared = await (await database()).get("answers", storedName(space, COMING_DAYS));
  if (days === null || began - (prepared?.time ?? 0) > PREPARED_MS) {
    await prepareDailyNotes(link, space).catch(() => undefined); // then a day begins without its template
  }
  const notes = await keptNotes(space);
  const list = async (path: string, request?: RequestInit): Promise<NodeDocument[]> =>
    (await (await answerOf(link, addressIn(space, path), request)).json()).items;
  const last = await (await database()).get("numbers", storedName(space, "keptAt"));
  const since = days !== null && last ? `&since=${new Date(last - days * 86_400_000).toISOString()}` : "";
  const most = Math.max(MOST_LISTED, NOTES_PER_MEGABYTE * megabytes.value);
  const [pins, alive, recent, files, trash, ...edges] = await Promise.all([
    list(PINS),
    list(`/v1/nodes?order=energy&written=true&limit=${ALIVE}`),
    pagesOf<NodeDocument>(link, addressIn(space, `/v1/nodes?order=updated&written=true${since}`), most),
    pagesOf<NodeDocument>(link, addressIn(space, FILES), most),
    pagesOf<NodeDocument>(link, addressIn(space, TRASH), MOST_LISTED),
    ...[TAGGED, ...KEPT_EDGES].map((type) => pagesOf<EdgeDocument>(link, addressIn(space, `/v1/edges?type=${type}`), EDGES_PER_NOTE * most)),
  ]);
  await keep(space, UNFILED, await answerOf(link, addressIn(space, UNFILED)), null);
  await keep(space, FOLDERS, await answerOf(link, addressIn(space, FOLDERS)), null);
  await keep(space, PINS, Response.json({ items: pins }), null);
  await keep(space, FILES, Response.json({ items: files }), null);
  await keep(space, TRASH, Response.json({ items: trash }), null);
  // This tells which notes are gone, and gives the land its names.
  const present: NodeDocument[] = [];
  for (const keys = [...new Set([...notes.keys(), ...[...recent, ...alive, ...pins].map(({ key }) => key)])]; keys.length > 0; ) {
    present.push(...(await list(READ, { method: "POST", body: JSON.stringify({ keys: keys.splice(0, MOST_LISTED) }) })));
  }
  await keep(space, READ, Response.json(present), null);
  const fresh = new Map<string, Note>();
  for (const listed of present) {
    const note = notes.get(listed.key);
    if (note) {
      fresh.set(listed.key, asListed(note, listed));
    }
  }
  await drop(space, [...notes.values()].filter(({ node, rank }) => !fresh.has(node.key) && rank < began));
  for (const node of [...recent, ...alive, ...pins]) {
    const rank = Math.max(fresh.get(node.key)?.rank ?? 0, alive.includes(node) ? began : Date.parse(node.updated_at));
    fresh.set(node.key, { ...fresh.get(node.key), node, rank, isPinned: pins.includes(node) });
  }
  const bySource = grouped(edges.flat(), ({ from }) => from);
  const withEdges = (note: Note): Note => {
    const own = bySource.get(note.node.key) ?? [];
    const tags = own.filter(({ type }) => type === TAGGED).map(({ to }) => to);
    const listed = { ...note, tags, edges: own.filter(({ type }) => type !== TAGGED).sort(byOrder) };
    return stateOf(listed) === stateOf(note) ? note : listed;
  };
  await fill(link, space, [...fresh.values()].map(withEdges));
  await noteFresh(space, began);
}

/** Returns a note as present and unpinned, at the path that the daemon has `listed`. */
function asListed(note: Note, listed: NodeDocument): Note {
  const { isDeleted, isPinned, ...rest } = note;
  const isSame = !isDeleted && !isPinned && pathOf(listed) === pathOf(note.node);
  return isSame ? note : { ...rest, node: { ...note.node, ...(listed.source && { source: listed.source }) } };
}

/** Keeps the daily notes of the next days, as the daemon would make them. */
async function prepareDailyNotes(link: Link, space: SpaceId): Promise<void> {
  const { utc_offset, languages } = whereabouts();
  const query = new URLSearchParams({ day: localDay(), utc_offset: String(utc_offset), language: languages[0] ?? "en" });
  await keep(space, COMING_DAYS, await answerOf(link, addressIn(space, `${COMING_DAYS}?${query}`)), null);
}

/** Returns the items of a list, up to about `most`. */
async function pagesOf<Item>(link: Link, path: string, most: number): Promise<Item[]> {
  const all: Item[] = [];
  for (let cursor: string | null = ""; cursor !== null && all.length < most; ) {
    const address = `${path}&limit=${MOST_LISTED}${cursor && `&cursor=${encodeURIComponent(cursor)}`}`;
    const page: { items: Item[]; next: string | null } = await (await answerOf(link, address)).json();
    all.push(...page.items);
    cursor = page.next;
  }
  return all;
}

/** Drops all kept answers of a space if something was erased since the last time: any list or picture may show it. */
async function followErasures(link: Link, space: string | null): Promise<void> {
  const response = await link.fetch(addressIn(space, "/v1/phones/erasures"));
  const { tag }: ErasureTagDocument = response.ok ? await response.json() : await Promise.reject(new TypeError("The daemon has refused."));
  const name = storedName(space, "erasureTag");
  if (tag !== ((await (await database()).get("numbers", name)) ?? 0)) {
    await whilePaired(async (transaction) => {
      const answers = transaction.objectStore("answers");
      const stale = (await answers.getAllKeys()).filter((each) => partsOfName(each)[0] === space);
      await Promise.all([...stale.map((each) => answers.delete(each)), transaction.objectStore("numbers").put(tag, name)]);
    });
  }
}

/** Reads the texts that have changed, the most wanted first, as long as there is room. */
async function fill(link: Link, space: SpaceId, wanted: Note[]): Promise<void> {
  const notes = await keptNotes(space);
  const before = new Map(notes);
  let room = megabytes.value * 1e6 * FOR_NOTES;
  for (let note of wanted.sort(byRank)) {
    const { key, version, updated_at, body } = note.node;
    const [textOf, old] = [`${version} ${updated_at}`, before.get(key)];
    if (note.textOf !== textOf) {
      const response = body ? await link.fetch(addressIn(space, `/v1/nodes/${encodeURIComponent(key)}/body`)) : new Response("");
      note = response.ok ? { ...note, text: await response.text(), textOf } : note;
    }
    room -= sizeOf(note);
    if (room < 0) {
      break;
    }
    if (notes.get(key) === old && note !== old) {
      notes.set(key, note); // unless it was opened or written meanwhile
      await (old && stateOf(note) === stateOf(old) ? null : put(space, note));
    }
  }
  await trim(space);
}

export async function noteFresh(space: SpaceId, time: number): Promise<void> {
  keptAt.value = space === null ? time : keptAt.value;
  await whilePaired((transaction) => transaction.objectStore("numbers").put(time, storedName(space, "keptAt")));
}

export async function setSize(size: number): Promise<void> {
  await (await database()).put("numbers", (megabytes.value = size), "megabytes");
  await trimAll();
}

/** Erases the pairing and all that came from the daemon, at once: without a pairing, nothing would erase the rest. */
export async function erase(): Promise<void> {
  const transaction = (await database()).transaction(FROM_DAEMON, "readwrite", DURABLE);
  const numbers = transaction.objectStore("numbers");
  const dropNumbers = (names: string[]) => Promise.all(names.map((name) => OF_THE_PHONE.includes(name) || numbers.delete(name)));
  await Promise.all([
    ...(["pairing", "notes", "answers"] as const).map((name) => transaction.objectStore(name).clear()),
    numbers.getAllKeys().then(dropNumbers),
    transaction.done,
  ]);
}

/** Forgets what this tab has read of it, except for some spaces. */
export async function forget(except: ReadonlySet<SpaceId> = new Set()): Promise<void> {
  await loading;
  bySpace.forEach((notes, space) => except.has(space) || notes.clear());
  count();
  if (!except.has(null)) {
    keptAt.value = firstKeptAt.value = undefined;
  }
}

/** Stores something in one transaction, unless it comes after `erase`, perhaps of another tab. */
export async function whilePaired(write: (transaction: Writing) => Promise<unknown>): Promise<void> {
  const transaction = (await database()).transaction(FROM_DAEMON, "readwrite");
  const written = transaction.objectStore("pairing").count().then((count) => count > 0 && write(transaction));
  await Promise.all([written, transaction.done]);
}

async function trimAll(): Promise<void> {
  await Promise.all([...bySpace.keys()].map(trim));
}

async function trim(space: SpaceId): Promise<void> {
  let room = megabytes.value * 1e6 * FOR_NOTES;
  await drop(space, [...(await keptNotes(space)).values()].sort(byRank).filter((each) => (room -= sizeOf(each)) < 0));
  room = megabytes.value * 1e6 * (1 - FOR_NOTES);
  // Small answers first: one photo must not take the place of all lists.
  const own = (await (await database()).getAll("answers")).filter(({ address }) => partsOfName(address)[0] === space);
  const answers = own.sort((a, b) => Number(a.body.size > 1e5) - Number(b.body.size > 1e5) || b.time - a.time);
  const connection = await database();
  await Promise.all(answers.map(({ address, body }) => (room -= body.size + 200) < 0 && connection.delete("answers", address)));
}

async function put(space: SpaceId, note: Note): Promise<void> {
  (await keptNotes(space)).set(note.node.key, note);
  count();
  await whilePaired(async (transaction) => {
    await transaction.objectStore("notes").put(withKey(note, storedName(space, note.node.key)));
    const numbers = transaction.objectStore("numbers");
    const first = await numbers.get("firstKeptAt");
    firstKeptAt.value = first ?? Date.now();
    await (first ?? numbers.put(firstKeptAt.value, "firstKeptAt"));
  }).catch(() => undefined); // a full phone keeps fewer notes
}

async function drop(space: SpaceId, gone: Note[]): Promise<void> {
  const [notes, connection] = [await keptNotes(space), await database()];
  await Promise.all(gone.map(({ node }) => notes.delete(node.key) && connection.delete("notes", storedName(space, node.key))));
  count();
}

async function answerOf(link: Link, path: string, request?: RequestInit): Promise<Response> {
  const response = await link.fetch(path, request);
  return response.ok ? response : Promise.reject(new TypeError("The daemon has refused."));
}

/** A note is stored anew if this changes; its energy alone does not count. */
const stateOf = ({ textOf, isPinned, isDeleted, tags = [], edges = [], node }: Note) => JSON.stringify([textOf, isPinned, isDeleted, tags, edges, node.source]);
const byRank = (a: Note, b: Note) => Number(b.isPinned ?? 0) - Number(a.isPinned ?? 0) || b.rank - a.rank;
const sizes = new WeakMap<NodeDocument, number>();

/** Browsers store up to two bytes for a character. */
function sizeOf({ node, text = "" }: Note): number {
  const size = sizes.get(node) ?? JSON.stringify(node).length;
  sizes.set(node, size);
  return 2 * (text.length + size);
}
