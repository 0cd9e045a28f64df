// Answers requests to the API from what the phone keeps, and from its outbox.

import type { NodeDocument, ShownNode } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { hashOf } from "../shell/address.ts";
import { ATTACHMENT } from "../editor/file.ts";
import { called, found, hasOperators } from "./finding.ts";
import { READ, after, keptAnswer, keptNotes, madeNode } from "./kept.ts";
import { waitingFor } from "./outbox.ts";
import type { Note } from "./storage.ts";

/** Stands for the hash of a file that is in the outbox, with the number of its entry. */
export const WAITING_FILE = "/v1/files/waiting-";

/** Returns the kept notes, with all that was written on the phone since. */
export async function shownNotes(space: SpaceId): Promise<Map<string, Note>> {
  const notes = new Map(await keptNotes(space));
  waitingFor(space).forEach((entry) => notes.set(entry.key, after(notes.get(entry.key), entry)));
  return notes;
}

/** Returns a node, or with `isText` its text; undefined if the phone does not keep it. */
export async function noteAnswer(space: SpaceId, key: string, isText: boolean): Promise<Response | undefined> {
  const note = (await shownNotes(space)).get(key);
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
  if (path === "/v1/nodes" && query["order"] && !query["trash"]) {
    const nodes = [...(await shownNotes(space)).values()].map(({ node }) => node).filter((node) => fits(node, query));
    const worth = (node: NodeDocument) => (query["order"] === "energy" ? node.energy.atp : Date.parse(node.updated_at));
    return page(nodes.sort((a, b) => worth(b) - worth(a)));
  }
  const body = waitingFor(space).find(({ number }) => path === WAITING_FILE + number)?.file ?? (await keptAnswer(space, address));
  if (path.endsWith("/neighbours") && query["type"] === ATTACHMENT) {
    return page([...(body ? JSON.parse(await body.text()).items : []), ...waitingFiles(space, key)]);
  }
  const meant = path.endsWith("/meant") && called([...(await shownNotes(space)).values()], query["name"] ?? "");
  return body ? new Response(body) : meant ? Response.json({ key: meant }) : undefined;
}

/** Returns those of the kept notes that the land or a bookmark names. */
export async function readAnswer(space: SpaceId, { numbers = [], hashes = [] }: { numbers?: number[]; hashes?: string[] }): Promise<Response | undefined> {
  const all: ShownNode[] = JSON.parse((await (await keptAnswer(space, READ))?.text()) ?? "[]");
  const items = all.filter(({ number, key }) => numbers.includes(number) || (hashes.length > 0 && hashes.includes(hashOf(key))));
  const written = hashes.length > 0 && items.length === 0 ? [...(await shownNotes(space)).values()] : []; // such as one in the outbox
  const nodes = [...items, ...written.map(({ node }) => node).filter(({ key }) => hashes.includes(hashOf(key)))];
  return nodes.length > 0 ? Response.json({ items: nodes }) : undefined;
}

function fits(node: NodeDocument, { since, until, type, network }: Record<string, string>): boolean {
  const time = Date.parse(node.updated_at);
  const isOutside = time < Date.parse(since ?? "") || time >= Date.parse(until ?? "");
  return !isOutside && (type ?? node.type) === node.type && (network ?? node.network) === node.network;
}

function waitingFiles(space: SpaceId, of: string | null): { node: NodeDocument }[] {
  return waitingFor(space).flatMap(({ key, number, time, file, name = "" }) => {
    const hash = `waiting-${number}`;
    const metadata = { file: { hash, size: file?.size, type: file?.type } };
    return key === of && file ? [{ node: { ...madeNode(hash, name, new Date(time).toISOString()), type: "file", metadata } }] : [];
  });
}
