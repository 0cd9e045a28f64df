// Keeps what was written on the phone until a daemon has it on its disk.
//
// Entries have numbers, and a space takes only the next one that is meant for it. So they may be sent
// any number of times, by any way. What a relay says removes nothing.

import { signal } from "@preact/signals";
import { Problem } from "../api/client.ts";
import { deliver } from "../api/events.ts";
import type { ThoughtContent } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { MOST_ON_PHONE, embedsOf, uniquelyNamed } from "../editor/file.ts";
import { addressIn } from "./in_space.ts";
import { noteTaken } from "./kept.ts";
import type { Link } from "./link.ts";
import { newKey, wellFormed } from "./new_keys.ts";
import { type Bytes, bigEndian, joined, sealItem, signed, utf8 } from "./sealing.ts";
import { DURABLE, type Entry, type Pairing, database } from "./storage.ts";
import { withoutUndone } from "./stored_graph.ts";
import { words } from "./texts.ts";
import { atRelay, broken } from "./wires.ts";

const OUTBOX = "/v1/phones/outbox";
const ITEM_BYTES = 65_536;
const ITEM_MS = 30_000;
const MOST_TEXT_BYTES = 4 * 1024 * 1024;
const MOST_LETTERS = 200; // of the name of a file
const FULL_MS = 600_000;
const REFUSED_MS = 60_000;
/** For each link, the spaces of which the daemon has said which entries they have. */
const counted = new WeakMap<Link, Set<string | null>>();
/** Shared spaces that have refused an entry. Each try would cost the whole file again. */
const refusedUntil = new Map<string | null, number>();
/** Relays that have refused an item. Each try would cost the whole file again. */
const fullUntil = new Map<string, number>();
let leaving: AbortController | null = null;

export type NewEntry = Omit<Entry, "number" | "time">;

/** The entries for all spaces. */
export const allWaiting = signal<Entry[]>([]);

/** The entries that the daemon has skipped, until the person dismisses them. */
export const allSkipped = signal<Entry[]>([]);

/** Why a space did not take its next entry. */
export const refusals = signal<ReadonlyMap<string | null, { detail: string }>>(new Map());

export function spaceOf({ space }: Pick<Entry, "space">): string | null {
  return space ?? null;
}

export function waitingFor(space: string | null): Entry[] {
  return allWaiting.value.filter((each) => spaceOf(each) === space);
}

/** Lets the next turn try the spaces again that have refused an entry. */
export function retryRefused(): void {
  refusedUntil.clear();
}

/** Reads what waits, also of other tabs. */
export async function readOutbox(): Promise<void> {
  const entries = await (await database()).getAll("outbox");
  allSkipped.value = entries.filter(({ isSkipped }) => isSkipped);
  allWaiting.value = entries.filter(({ isSkipped }) => !isSkipped);
}

/** Stores entries in place of a share, all or none; throws a `Problem`. Edits that were not sent yet become one. */
export async function add(space: SpaceId, made: NewEntry[], share?: number): Promise<Entry[]> {
  if (made.some(({ label, text, body, value }) => utf8(text ?? body ?? JSON.stringify(value) ?? label).length > MOST_TEXT_BYTES)) {
    throw new Problem(words.tooLarge, 413);
  }
  const refuse = (): never => {
    throw new Problem(words.noRoom, 507);
  };
  const transaction = (await database().catch(refuse)).transaction(["outbox", "numbers", "shares"], "readwrite", DURABLE);
  const [outbox, numbers] = [transaction.objectStore("outbox"), transaction.objectStore("numbers")];
  const write = async () => {
    let count = (await numbers.get("entries")) ?? 0;
    const isKept = share !== undefined && (await transaction.objectStore("shares").count(share)) === 0; // in another tab
    const written: Entry[] = [];
    for (const each of isKept ? [] : made) {
      let cursor = await outbox.openCursor(null, "prev");
      while (cursor && (cursor.value.isSkipped || spaceOf(cursor.value) !== space)) {
        cursor = await cursor.continue();
      }
      const last = cursor?.value;
      const place = { ...(space === null ? {} : { space }), ...(last && last.number !== count ? { after: last.number } : {}) };
      const goesOn = each.kind === "text" && last?.kind === "text" && !last.isSent && last.key === each.key && last.text === each.read;
      const entry = goesOn ? { ...last, text: each.text ?? "" } : { ...each, ...place, number: ++count, time: Date.now() };
      written.push(entry);
      await outbox.put(entry);
    }
    await numbers.put(count, "entries");
    await (share && transaction.objectStore("shares").delete(share));
    return written;
  };
  const [stored] = await Promise.all([write(), transaction.done]).catch(refuse);
  stored.forEach(note);
  for (const { key } of made.filter(({ kind }) => kind !== "text")) {
    deliver({ space, type: "node.changed", key });
    deliver({ space, type: "edge.changed", from: key });
  }
  if (made.some(({ kind }) => kind === "request" || kind === "undo")) {
    deliver({ type: "lost" }); // it may change any note
  }
  return stored;
}

/** Returns the entry of a file, with a copy: a camera or another app may remove its own. */
export async function fileEntry(key: string, label: string, file: Blob, name: string): Promise<NewEntry> {
  if (file.size > MOST_ON_PHONE) {
    throw new Problem(words.tooLarge, 413);
  }
  const copy = new Blob([await file.arrayBuffer()], { type: file.type });
  return { kind: "file", key, label: label.slice(0, MOST_LETTERS), file: copy, name: name.slice(-MOST_LETTERS) };
}

/** Stores a new thought with its files, and returns its key. Its text is an entry of its own, which every daemon takes. */
export async function capture(space: string | null, { text: label, body }: ThoughtContent, files: readonly File[] = [], share?: number): Promise<string> {
  // Later members of a shared space would read the words of a key.
  const key = newKey(space === null ? label : "", crypto.getRandomValues(new Uint8Array(5)));
  const written: NewEntry[] = body ? [{ kind: "text", key, label, read: "", text: body }] : [];
  // The files come before the text, whose embeds would else get placeholders.
  const attached = await Promise.all(files.map((file) => fileEntry(key, label, file, file.name)));
  await add(space, [{ kind: "thought", key, label }, ...attached, ...written], share);
  return key;
}

/** Stores a new thought whose text embeds some files, and returns its key. */
export function captureWithFiles(space: SpaceId, { text, body }: ThoughtContent, files: readonly File[], share?: number): Promise<string> {
  const named = files.map(uniquelyNamed);
  // A line follows, so that the caret does not turn the picture into its name.
  const parts = [body, named.length > 0 && `${embedsOf(named)}\n`];
  return capture(space, { text, body: parts.filter(Boolean).join("\n\n") }, named, share);
}

/** Hands all entries in, and removes each when the daemon has it. */
export function handIn(link: Link): Promise<void> {
  leaving?.abort();
  return inTurn(async (pairing) => {
    // The personal space is last: the daemon drops from a relay all that is before its last entry.
    for (const space of new Set(allWaiting.value.flatMap((each) => each.space ?? []))) {
      if (Date.now() >= (refusedUntil.get(space) ?? 0)) {
        await handInTo(link, pairing, space).catch(() => refusedUntil.set(space, link.ended.aborted ? 0 : Date.now() + REFUSED_MS));
      }
    }
    await handInTo(link, pairing, null);
  });
}

async function handInTo(link: Link, pairing: Pairing, space: string | null): Promise<void> {
  const bring = async (request: RequestInit): Promise<number> => {
    const response = await link.fetch(addressIn(space, OUTBOX), request);
    const { taken, skipped, ...problem } = await response.json();
    if (!response.ok) {
      noteRefusal(space, problem);
      throw broken();
    }
    await removeTaken(space, taken, skipped);
    if (request.method || waitingFor(space).length === 0) {
      noteRefusal(space, null);
    }
    return taken;
  };
  const known = counted.get(link) ?? new Set();
  if (!known.has(space) || waitingFor(space)[0]?.isSent) {
    await countOn(space, await bring({}));
    counted.set(link, known.add(space));
  }
  for (let [next] = waitingFor(space); next; [next] = waitingFor(space)) {
    if ((await bring({ method: "POST", body: await sentBytes(pairing, next.number) })) < next.number) {
      return;
    }
  }
}

function noteRefusal(space: string | null, problem: { detail: string } | null): void {
  if (problem || refusals.value.has(space)) {
    const others = [...refusals.value].filter(([each]) => each !== space);
    refusals.value = new Map(problem ? [...others, [space, problem]] : others);
  }
}

/** Removes the entries that a space refuses, after `first` has got them. Only the person decides this. */
export function withdraw(space: string, first?: (entries: readonly Entry[]) => Promise<unknown>): Promise<void> {
  return inTurn(async () => {
    const entries = waitingFor(space);
    await first?.(entries);
    await remove(entries);
    noteRefusal(space, null);
    refusedUntil.delete(space);
  });
}

/** Removes entries that were skipped or refused. */
export async function remove(entries: readonly Entry[]): Promise<void> {
  const transaction = (await database()).transaction("outbox", "readwrite", DURABLE);
  await Promise.all([...entries.map(({ number }) => transaction.store.delete(number)), transaction.done]);
  await readOutbox();
}

/** Leaves at the first relay that answers what no relay has yet, unless that is being done. */
export async function leaveAtRelay(): Promise<void> {
  if (leaving === null) {
    const { signal } = (leaving = new AbortController());
    await inTurn(async (pairing) => {
      for (const [relay, place] of Object.entries(pairing.relays)) {
        if (notLeft() && Date.now() >= (fullUntil.get(relay) ?? 0)) {
          await leave(pairing, relay, place, signal).catch(() => undefined);
        }
      }
    }).finally(() => (leaving = null));
  }
}

async function leave(pairing: Pairing, relay: string, place: string, signal: AbortSignal): Promise<void> {
  const wire = await atRelay(relay, "phone", place, signal);
  signal.addEventListener("abort", () => wire.close());
  try {
    for (let next = notLeft(); next; next = notLeft()) {
      const bytes = await sentBytes(pairing, next.number);
      const count = Math.ceil(bytes.length / ITEM_BYTES);
      for (let at = 0; at < count; at += 1) {
        const name = joined(bigEndian(next.number, 8), bigEndian(at, 4), bigEndian(count, 4));
        const sealed = await sealItem(pairing, name, bytes.subarray(at * ITEM_BYTES, (at + 1) * ITEM_BYTES));
        wire.send(joined(Uint8Array.of(1), name, sealed));
        if ((await wire.receive(ITEM_MS))[0] !== 1) {
          fullUntil.set(relay, Date.now() + FULL_MS);
          return;
        }
      }
      await mark(next.number, { isLeft: true });
    }
  } finally {
    wire.close();
  }
}

/** Stores a pairing. Its box at a relay has none of the entries that wait. */
export async function beginPairing(made: Pairing): Promise<void> {
  await navigator.locks.request(OUTBOX, async () => {
    await readOutbox();
    await Promise.all(allWaiting.value.map(({ number }) => mark(number, { isLeft: false })));
    const transaction = (await database()).transaction("pairing", "readwrite", DURABLE);
    await Promise.all([transaction.store.put(made, 0), transaction.done]);
  });
}

/** Lets one tab at a time work with the outbox and the pairing, as they are stored. */
export async function inTurn(work: (pairing: Pairing) => Promise<unknown>): Promise<void> {
  await navigator.locks.request(OUTBOX, async () => {
    const pairing = await (await database()).get("pairing", 0);
    await readOutbox();
    await (pairing && work(pairing));
  });
}

/** If the phone was set back to an older copy of itself, its entries get numbers that are new to the daemon. */
async function countOn(space: string | null, taken: number): Promise<void> {
  const transaction = (await database()).transaction(["outbox", "numbers"], "readwrite");
  const [outbox, numbers] = [transaction.objectStore("outbox"), transaction.objectStore("numbers")];
  const entries = (await outbox.getAll()).filter((each) => spaceOf(each) === space && !each.isSkipped);
  const count = (await numbers.get("entries")) ?? 0;
  if ((entries[0]?.number ?? count + 1) <= taken) {
    const last = Math.max(count, taken);
    const renumbered = (former: number) => last + 1 + entries.findIndex(({ number }) => number === former);
    const moved = entries.map(({ after: _, undoes, ...each }) => ({
      ...each,
      number: renumbered(each.number),
      ...(undoes && renumbered(undoes) > last && { undoes: renumbered(undoes) }),
    }));
    await Promise.all([
      ...entries.map(({ number }) => outbox.delete(number)),
      ...moved.map((each) => outbox.put(each)),
      numbers.put(last + moved.length, "entries"),
    ]);
    await transaction.done;
    await readOutbox();
  }
}

/** Removes the entries for a space that were sent, up to a number. The `skipped` ones stay, for the person. */
async function removeTaken(space: string | null, last: number, skipped: readonly number[]): Promise<void> {
  const isTaken = (each: Entry) => spaceOf(each) === space && each.isSent && each.number <= last;
  const taken = allWaiting.value.filter(isTaken);
  const inForce = new Set(withoutUndone(allWaiting.value));
  for (const entry of taken) {
    if (inForce.has(entry) && skipped.includes(entry.number)) {
      await (await database()).put("outbox", { ...entry, isSkipped: true });
      allSkipped.value = [...allSkipped.value, entry];
    } else {
      await (inForce.has(entry) && noteTaken(entry));
      await (await database()).delete("outbox", entry.number);
    }
  }
  allWaiting.value = allWaiting.value.filter((each) => !isTaken(each));
  taken.forEach(({ key }) => deliver({ space, type: "node.changed", key }));
}

function notLeft(): Entry | undefined {
  return allWaiting.value.find(({ isLeft }) => !isLeft);
}

async function mark(number: number, marks: Pick<Entry, "isSent" | "isLeft">): Promise<Entry> {
  const transaction = (await database()).transaction("outbox", "readwrite", DURABLE);
  const entry = { ...((await transaction.store.get(number)) as Entry), ...marks };
  await Promise.all([transaction.store.put(entry), transaction.done]);
  note(entry);
  return entry;
}

/** Shows an entry as it is stored now. Those of other tabs come with the next turn. */
function note(entry: Entry): void {
  allWaiting.value = [...allWaiting.value.filter(({ number }) => number !== entry.number), entry].sort((a, b) => a.number - b.number);
}

/** Only the first bytes differ between two calls, so the parts of two tries fit together. */
async function sentBytes(pairing: Pairing, number: number): Promise<Bytes> {
  const { file, shown: _shown, isSent: _, isLeft: __, ...said } = await mark(number, { isSent: true });
  const content = await file?.arrayBuffer().catch((error: Error) => {
    said.name = words.lost(said.name ?? ""); // the browser has lost it; what follows must not wait for ever
    return error.name === "NotFoundError" ? undefined : Promise.reject(error);
  });
  const first = waitingFor(spaceOf(said))[0]?.number;
  const head = utf8(JSON.stringify({ is_first: Number(first === number), ...said, type: file?.type }, wellFormed));
  return signed(pairing, joined(bigEndian(head.length, 4), head, new Uint8Array(content ?? [])), said.space);
}
