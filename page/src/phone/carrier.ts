// Carries the page's requests on a phone: into the outbox, over the link, or to what is kept.

import type { SpaceId } from "../api/space.ts";
import { arrangeOffline } from "./arrangements.ts";
import { dailyNote } from "./daily_notes.ts";
import { addressIn, partsOfAddress } from "./in_space.ts";
import { READ, WAITING_FILE, keep } from "./kept.ts";
import { SPACES, spacesAnswer } from "./kept_spaces.ts";
import type { Link } from "./link.ts";
import { link, send } from "./linking.ts";
import { noteAnswer, otherAnswer, readAnswer, shownNotes } from "./offline.ts";
import { add, capture, fileEntry, waitingFor } from "./outbox.ts";
import { madeNode } from "./storage.ts";
import { words } from "./texts.ts";
import { noteOtherChange, undoAnswer } from "./undoing.ts";
import { broken } from "./wires.ts";

const OF_NODE = /^\/v1\/nodes\/([^/?]+)([^?]*)/;
const NOT_KEPT = /^\/v1\/(?:search|undo|conflicts|trash|mind-maps\/[^/]+$|tree\?tree=(?:folder|tag)|nodes\?.*order=|nodes\/[^/]+\/(?:completions|markdown)|circles\/[^/]+\/preview)/;

/** Without its database, the phone has no cache either: the request fails as it does offline. */
export function carry(address: string, request: RequestInit): Promise<Response> {
  return answerTo(address, request).catch((error: unknown) => {
    throw error instanceof DOMException && !request.signal?.aborted ? broken() : error;
  });
}

async function answerTo(named: string, request: RequestInit): Promise<Response> {
  const [space, address] = partsOfAddress(named);
  if (address === SPACES && request.method === "GET") {
    return spacesAnswer(link.value);
  }
  if (request.method === "POST" && address === "/v1/thoughts") {
    const thought = JSON.parse(request.body as string);
    const node = madeNode(await capture(space, thought), thought.text, new Date().toISOString());
    return Response.json({ node: { ...node, body: Boolean(thought.body) } }, { status: 201 });
  }
  if (request.method === "POST" && address === "/v1/daily-notes") {
    const away = async () => Response.json((await dailyNote(space, JSON.parse(request.body as string).day)) ?? (await Promise.reject(broken())));
    return overLink(space, address, request).catch(whenAway(away));
  }
  const [, name, part = ""] = OF_NODE.exec(address) ?? [];
  const key = name === undefined ? null : decodeURIComponent(name);
  const { method, body } = request;
  if (address.startsWith("/v1/events")) {
    return (await nextLink()).fetch(named, request);
  }
  if (method === "POST" && key !== null && part === "/files") {
    const label = (await shownNotes(space)).get(key)?.node.label ?? key;
    await add(space, [await fileEntry(key, label, body as Blob, new URLSearchParams(address.split("?")[1]).get("name") ?? "")]);
    return new Response(null, { status: 202 });
  }
  if (method === "POST" && address === READ && link.value === null) {
    return (await readAnswer(space, JSON.parse(body as string))) ?? Promise.reject(broken());
  }
  const undone = address === "/v1/undo" && undoAnswer(space, request);
  if (undone) {
    return undone;
  }
  if (method !== "GET") {
    return overLink(space, address, request).then((response) => (noteOtherChange(), response), whenAway(() => arrangeOffline(space, address, request)));
  }
  return key !== null && ["", "/body"].includes(part) ? readNote(space, address, request, key, part !== "") : read(space, address, request, key);
}

/** What waits in the outbox is newer than what the daemon has. */
async function readNote(space: SpaceId, address: string, request: RequestInit, key: string, isText: boolean): Promise<Response> {
  const isWritten = waitingFor(space).some((each) => each.key === key);
  const away = async () => (await noteAnswer(space, key, isText)) ?? Response.json({ detail: words.notKept }, { status: 503 });
  return (isWritten && (await noteAnswer(space, key, isText))) || keeping(space, address, request, key).catch(whenAway(away));
}

async function read(space: SpaceId, address: string, request: RequestInit, key: string | null): Promise<Response> {
  const away = async () => (await otherAnswer(space, address, key)) ?? Promise.reject(broken());
  return address.startsWith(WAITING_FILE) ? away() : keeping(space, address, request, null).catch(whenAway(away));
}

async function keeping(space: SpaceId, address: string, request: RequestInit, note: string | null): Promise<Response> {
  const response = await overLink(space, address, request);
  if (response.ok && !NOT_KEPT.test(address)) {
    const kept = ownPart(address, response.clone()).then((own) => keep(space, address, own, note)).catch(() => undefined);
    await (note === null ? null : kept); // its text is asked for next
  }
  return response;
}

/** What other spaces add to an answer would outlast an erasure there, and the phone's access to them. */
async function ownPart(address: string, response: Response): Promise<Response> {
  const part = OF_NODE.exec(address)?.[2];
  if (part !== "/backlinks" && part !== "/meant") {
    return response;
  }
  const { elsewhere, ...own } = await response.json();
  return Response.json(part === "/meant" && elsewhere ? {} : own); // not "no note has this name"
}

async function overLink(space: SpaceId, address: string, request: RequestInit): Promise<Response> {
  if (link.value && waitingFor(space).some(({ key }) => request.method !== "GET" || address.includes(encodeURIComponent(key)))) {
    await send(); // else the daemon would not know the thought
  }
  return link.value?.fetch(addressIn(space, address), request) ?? Promise.reject(broken());
}

function whenAway(answer: () => Promise<Response>): (error: unknown) => Promise<Response> {
  return (error) => (error instanceof TypeError ? answer() : Promise.reject(error));
}

function nextLink(): Promise<Link> {
  return new Promise((resolve) => {
    const stop = link.subscribe((made) => made && (resolve(made), queueMicrotask(() => stop())));
  });
}
