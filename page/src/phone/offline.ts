// Answers requests to the API from what the phone keeps, and from its outbox.

import type { LinkCompletion, MeantDocument, Neighbour, NodeDocument, ShownNode, TaskList, TreeEntry } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { isInVault, pathInVault, vaultSpaces } from "../api/spaces.ts";
import { decoded, hashOf } from "../shell/address.ts";
import { nameOf } from "../shell/reading.ts";
import { ATTACHMENT } from "../editor/file.ts";
import { called, found, hasOperators, nearestFile } from "./finding.ts";
import { FILES, FOLDERS, PINS, READ, TRASH, UNFILED, WAITING_FILE, changedBy, fileNode, keptAnswer, keptNotes, sentFiles } from "./kept.ts";
import { waitingFor } from "./outbox.ts";
import { type Note, madeNode } from "./storage.ts";
import { edgesIn, mapOf, neighboursAfter, withoutUndone } from "./stored_graph.ts";
import { foldersAfter, inFolder, withTag } from "./stored_tree.ts";
import { words } from "./texts.ts";

const MOST_COMPLETIONS = 7;

/** Returns the kept notes, with all that was written on the phone since. */
export async function shownNotes(space: SpaceId): Promise<Map<string, Note>> {
  const notes = await withWaiting(space);
  notes.forEach(({ isDeleted }, key) => isDeleted && notes.delete(key));
  return notes;
}

/** Includes those that were deleted here; with `isWhole`, also attachments and the rest of the trash. */
export async function withWaiting(space: SpaceId, isWhole = false): Promise<Map<string, Note>> {
  const [notes, entries] = [new Map(await keptNotes(space)), inForce(space)];
  const hasTrash = isWhole || entries.some(({ kind }) => kind === "restore");
  for (const list of isWhole ? [FILES, TRASH] : hasTrash ? [TRASH] : []) {
    const listed = (await keptItems<NodeDocument>(space, list)).filter(({ key }) => !notes.has(key));
    listed.forEach((node) => notes.set(node.key, { node, rank: 0, isDeleted: list === TRASH }));
  }
  entries.forEach((entry) => changedBy(notes, entry).forEach((each) => notes.set(each.node.key, each)));
  return notes;
}

const inForce = (space: SpaceId) => withoutUndone(waitingFor(space));

/** Returns the paths of all folders, with those that were made or moved on the phone since. */
export async function shownFolders(space: SpaceId): Promise<string[]> {
  return foldersAfter(await keptItems(space, FOLDERS), inForce(space));
}

async function keptItems<Item>(space: SpaceId, address: string): Promise<Item[]> {
  return JSON.parse((await (await keptAnswer(space, address))?.text()) ?? "{}").items ?? [];
}

/** Returns a node, or with `isText` its text; undefined if the phone does not keep it. */
export async function noteAnswer(space: SpaceId, key: string, isText: boolean): Promise<Response | undefined> {
  const note = (await withWaiting(space)).get(key);
  if (note?.isDeleted) {
    return Response.json({}, { status: 404 });
  }
  const text = note?.node.body === false ? "" : note?.text;
  return isText ? (text === undefined ? undefined : new Response(text)) : note && Response.json(note.node);
}

/** Returns the answer to another GET, or undefined. `key` is that of the node in its address. */
export async function otherAnswer(space: SpaceId, address: string, key: string | null): Promise<Response | undefined> {
  const [path = "", search] = address.split("?");
  const query = Object.fromEntries(new URLSearchParams(search));
  const [start, limit] = [Number(query["cursor"] ?? 0), Number(query["limit"] ?? 100)];
  const page = (all: unknown[], more = {}) =>
    Response.json({ items: all.slice(start, start + limit), next: all.length > start + limit ? String(start + limit) : null, ...more });
  if (path === "/v1/search" && !(query["tag"] ?? query["folder"])) {
    const asked = query["q"] ?? "";
    const hits = found([...(await shownNotes(space)).values()].filter(({ node }) => fits(node, query)), asked);
    return page(hits, { ignoresOperators: hasOperators(asked) });
  }
  if (path === "/v1/nodes" && query["order"]) {
    const isTrash = query["trash"] === "true";
    const notes = [...(await withWaiting(space, isTrash)).values()].filter(({ isDeleted = false }) => isDeleted === isTrash);
    const nodes = notes.map(({ node }) => node).filter((node) => fits(node, query));
    const worth = (node: NodeDocument) => (query["order"] === "energy" ? node.energy.atp : Date.parse(node.updated_at));
    return page(nodes.sort((a, b) => worth(b) - worth(a)));
  }
  const { tree = "folder", below = "", prefix = "" } = query;
  if (path === "/v1/nodes" && prefix.startsWith("tag:")) {
    const tags = new Set([...(await shownNotes(space)).values()].flatMap(({ tags = [] }) => tags));
    return page([...tags].filter((each) => each.startsWith(prefix)).sort().map((each) => madeNode(each, each.replace("tag:", "#"), "")));
  }
  if (path === "/v1/tree" && (tree === "folder" || tree === "tag")) {
    const notes = [...(await shownNotes(space)).values()];
    return page(tree === "tag" ? withTag(notes, below) : inFolder(notes, await shownFolders(space), below));
  }
  if (path === FOLDERS || path === PINS) {
    return Response.json({ items: await (path === PINS ? pinned : shownFolders)(space), next: null });
  }
  if (path === "/v1/tree" && tree === "unfiled" && below === "") {
    return page(await unfiled(space));
  }
  const [, list, name = ""] = /^\/v1\/(trash|mind-maps)\/([^/]+)$/.exec(path) ?? [];
  if (list === "mind-maps") {
    const map = mapOf(await withWaiting(space), decodeURIComponent(name));
    return map && Response.json(map);
  }
  if (list === "trash") {
    const { node, text, isDeleted } = (await withWaiting(space, true)).get(decodeURIComponent(name)) ?? {};
    return isDeleted ? Response.json({ node, body: text ?? (node?.body ? words.notKept : ""), is_moved_out: space !== null && !!node?.moved_to }) : undefined;
  }
  if (path === "/v1/edges" && query["type"] === "child" && query["to"]) {
    return page(edgesIn(await shownNotes(space)).filter(({ type, to }) => type === "child" && to === query["to"]));
  }
  if (path.endsWith("/completions")) {
    return page(await completions(space, key ?? "", query["q"] ?? ""));
  }
  const body = waitingFor(space).find(({ number }) => path === WAITING_FILE + number)?.file ?? (await keptAnswer(space, address));
  if (path.endsWith("/neighbours") && query["type"] === ATTACHMENT) {
    const listed = body ? JSON.parse(await body.text()).items : [];
    return page([...listed, ...(await ownFiles(space, key ?? "", listed))]);
  }
  if (path.endsWith("/neighbours") && query["edges"] && !query["type"] && body) {
    return page(neighboursAfter(await shownNotes(space), key ?? "", JSON.parse(await body.text()).items, inForce(space)));
  }
  if (path === "/v1/tasks" && body) {
    return Response.json(withTicks(space, JSON.parse(await body.text())));
  }
  if (path.endsWith("/meant")) {
    const answer = await meant(space, key ?? "", query["name"] ?? "", JSON.parse((await body?.text()) ?? "{}"));
    return answer && Response.json(answer);
  }
  return body && new Response(body);
}

/** Returns those of the kept notes that the land or a bookmark names. */
export async function readAnswer(space: SpaceId, { numbers = [], hashes = [] }: { numbers?: number[]; hashes?: string[] }): Promise<Response | undefined> {
  const all: ShownNode[] = JSON.parse((await (await keptAnswer(space, READ))?.text()) ?? "[]");
  const items = all.filter(({ number, key }) => numbers.includes(number) || (hashes.length > 0 && hashes.includes(hashOf(key))));
  const written = hashes.length > 0 && items.length === 0 ? [...(await shownNotes(space)).values()] : []; // such as one in the outbox
  const nodes = [...items, ...written.map(({ node }) => node).filter(({ key }) => hashes.includes(hashOf(key)))];
  return nodes.length > 0 ? Response.json({ items: nodes }) : undefined;
}

/** Returns a list of tasks with those that were ticked on the phone since. */
function withTicks(space: SpaceId, list: TaskList): TaskList {
  const ticks = waitingFor(space).flatMap(({ key, request, body = "" }) => (request?.endsWith("/tasks") ? { key, ...JSON.parse(body) } : []));
  const items = list.items.map((task) => ({ ...task, done: ticks.findLast(({ key, id }) => key === task.node.key && id === task.id)?.done ?? task.done }));
  return { ...list, items };
}

function fits(node: NodeDocument, { since, until, type, network }: Record<string, string>): boolean {
  const time = Date.parse(node.updated_at);
  const isOutside = time < Date.parse(since ?? "") || time >= Date.parse(until ?? "");
  return !isOutside && (type ?? node.type) === node.type && (network ?? node.network) === node.network;
}

/** Returns the files that were added to a note on the phone, unless they are `listed` or were taken out of its text. */
async function ownFiles(space: SpaceId, of: string, listed: readonly Neighbour[]): Promise<{ node: NodeDocument }[]> {
  const text = (await shownNotes(space)).get(of)?.text ?? "";
  const sent = (await sentFiles(space, of)).filter(({ label }) => text.includes(label));
  const waiting = waitingFor(space).filter(({ key, file }) => key === of && file).map(fileNode);
  return [...sent.filter(({ label }) => !listed.some(({ node }) => node.label === label)), ...waiting].map((node) => ({ node }));
}

/** Returns the kept notes of a space whose names fit what was typed after `[[` in the note `from`. */
async function completions(space: SpaceId, from: string, typed: string): Promise<LinkCompletion[]> {
  const notes = [...(await shownNotes(space)).values()].filter(({ node }) => node.key !== from);
  const nodes = typed === "" ? notes.sort((a, b) => b.rank - a.rank) : found(notes, typed).filter(({ found_in }) => found_in === "label");
  const named = nodes.slice(0, MOST_COMPLETIONS).map(async ({ node }) => {
    const isClear = (await meant(space, from, nameOf(node), {}))?.key === node.key;
    return { node, name: isClear ? nameOf(node) : (node.source?.item.replace(/\.md$/i, "") ?? node.key) };
  });
  return Promise.all(named);
}

async function pinned(space: SpaceId): Promise<NodeDocument[]> {
  const keys = new Set((await keptItems<NodeDocument>(space, PINS)).map(({ key }) => key));
  waitingFor(space).forEach(({ kind, key, value }) => kind === "pin" && (value ? keys.add(key) : keys.delete(key)));
  const notes = await shownNotes(space);
  return [...keys].flatMap((key) => notes.get(key)?.node ?? []);
}

/** Returns the notes and mind maps without a file, with those that were made on the phone since. */
async function unfiled(space: SpaceId): Promise<TreeEntry[]> {
  const notes = await withWaiting(space);
  const listed = (await keptItems<TreeEntry>(space, UNFILED)).filter(({ key }) => !(notes.get(key ?? "")?.isDeleted || notes.get(key ?? "")?.node.source));
  const made = [...notes.values()].flatMap(({ node, isDeleted }) => (node.version === 0 && !node.source && node.type !== "topic" && !isDeleted ? node : []));
  const added = made.filter(({ key }) => !listed.some((each) => each.key === key));
  return [...listed, ...added.map(({ key, label }) => ({ name: label, key, below: key, count: 0, is_empty: false }))];
}

/**
 * Returns what a link in the note `from` means, also in another space of its vault.
 * `last` is the daemon's last answer. Without it, a name that no kept note has is not known to be free.
 */
async function meant(space: SpaceId, from: string, name: string, last: Partial<MeantDocument>): Promise<MeantDocument | undefined> {
  const own = await shownNotes(space);
  if (last.key && own.has(last.key)) {
    return { key: last.key };
  }
  const isOfVault = (each: SpaceId) => each === null || isInVault(each);
  const filesIn = async (space: SpaceId) =>
    [...(await shownNotes(space)).values()].flatMap(({ node: { key, source } }) =>
      source ? [{ space, key, path: pathInVault(space, `${source.name}/${source.item}`) }] : [],
    );
  const files = (await Promise.all((isOfVault(space) ? vaultSpaces.value.filter(isOfVault) : [space]).map(filesIn))).flat();
  const writer = files.find((each) => each.space === space && each.key === from);
  const file = nearestFile(files, decoded(name), writer?.path ?? "");
  if (file && file.space !== space) {
    return { key: null, elsewhere: { space: file.space ?? "", key: file.key, personal: file.space === null } };
  }
  const key = file?.key ?? called([...own.values()].filter(({ node }) => node.type !== "placeholder"), name) ?? last.key;
  return key === undefined ? undefined : { key };
}
