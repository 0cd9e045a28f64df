// Keeps what was written on the phone until a daemon has it on its disk.
//
// Entries have numbers without gaps, and a daemon takes only the next one. So they may be sent
// any number of times, by any way. What a relay says removes nothing.

import { signal } from "@preact/signals";
import { Problem } from "../api/client.ts";
import { deliver } from "../api/events.ts";
import { MOST_ON_PHONE } from "../thought/file.ts";
import { noteTaken } from "./kept.ts";
import type { Link } from "./link.ts";
import { newKey, wellFormed } from "./new_keys.ts";
import { type Bytes, bigEndian, joined, sealItem, signed, utf8 } from "./sealing.ts";
import { DURABLE, type Entry, type Pairing, opening } from "./storage.ts";
import { words } from "./texts.ts";
import { atRelay, broken } from "./wires.ts";

const OUTBOX = "/v1/phones/outbox";
const ITEM_BYTES = 65_536;
const ITEM_MS = 30_000;
const MOST_TEXT_BYTES = 4 * 1024 * 1024;
const MOST_NAME_LETTERS = 200;
const store = await opening;
/** The links on which the daemon has said how many entries it has. */
const counted = new WeakSet<Link>();

type NewEntry = Omit<Entry, "number" | "time">;

export const waiting = signal(await store.getAll("outbox"));

/** Why the daemon did not take the next entry, or an empty text. */
export const refusal = signal("");

/** Stores entries in place of a share, all or none; throws a `Problem`. Edits that were not sent yet become one. */
export async function add(made: NewEntry[], share?: number): Promise<void> {
  if (made.some(({ file, label, text }) => (file?.size ?? 0) > MOST_ON_PHONE || utf8(text ?? label).length > MOST_TEXT_BYTES)) {
    throw new Problem(words.tooLarge, 413);
  }
  const transaction = store.transaction(["outbox", "numbers", "shares"], "readwrite", DURABLE);
  const [outbox, numbers] = [transaction.objectStore("outbox"), transaction.objectStore("numbers")];
  const write = async () => {
    let count = (await numbers.get("entries")) ?? 0;
    for (const each of made) {
      const last = await outbox.get(count);
      const goesOn = each.kind === "text" && last?.kind === "text" && !last.isSent && last.key === each.key && last.text === each.read;
      await outbox.put(goesOn ? { ...last, text: each.text ?? "" } : { ...each, number: ++count, time: Date.now() });
    }
    await numbers.put(count, "entries");
    await (share && transaction.objectStore("shares").delete(share));
    return outbox.getAll();
  };
  [waiting.value] = await Promise.all([write(), transaction.done]).catch(() => {
    throw new Problem(words.noRoom, 507);
  });
  for (const { key } of made.filter(({ kind }) => kind !== "text")) {
    deliver({ type: "node.changed", key });
    deliver({ type: "edge.changed", from: key });
  }
}

export function fileEntry(key: string, label: string, file: Blob, name: string): NewEntry {
  return { kind: "file", key, label, file, name: [...name].slice(-MOST_NAME_LETTERS).join("") };
}

/** Stores a new thought with its files, and returns its key. */
export async function capture(label: string, files: readonly File[] = [], share?: number): Promise<string> {
  const key = newKey(label, crypto.getRandomValues(new Uint8Array(5)));
  await add([{ kind: "thought", key, label }, ...files.map((file) => fileEntry(key, label, file, file.name))], share);
  return key;
}

/** Hands all entries in, and removes each when the daemon has it. */
export function handIn(link: Link): Promise<void> {
  return inTurn(async (pairing) => {
    const bring = async (request: RequestInit) => {
      const response = await link.fetch(OUTBOX, request);
      const { taken, detail = "" } = await response.json();
      refusal.value = detail;
      await (response.ok ? removeTaken(taken + pairing.before) : Promise.reject(broken()));
      return taken as number;
    };
    if (!counted.has(link) || waiting.value[0]?.isSent) {
      const taken = await bring({});
      const before = (await doneCount()) - taken;
      // They differ if one of the two was set back to an older copy of itself.
      await (before === pairing.before || store.put("pairing", Object.assign(pairing, { before }), 0));
      counted.add(link);
    }
    for (let [next] = waiting.value; next; [next] = waiting.value) {
      if ((await bring({ method: "POST", body: await sentBytes(pairing, next.number) })) < next.number - pairing.before) {
        return;
      }
    }
  });
}

/** Leaves at the first relay that answers what no relay has yet. */
export function leaveAtRelay(): Promise<void> {
  return inTurn(async (pairing) => {
    for (const [relay, place] of Object.entries(pairing.relays)) {
      if (waiting.value.some(({ isLeft }) => !isLeft)) {
        await leave(pairing, relay, place).catch(() => undefined);
      }
    }
  });
}

async function leave(pairing: Pairing, relay: string, place: string): Promise<void> {
  const wire = await atRelay(relay, "phone", place);
  try {
    for (const { number } of waiting.value.filter(({ isLeft }) => !isLeft)) {
      const bytes = await sentBytes(pairing, number);
      const count = Math.ceil(bytes.length / ITEM_BYTES);
      for (let at = 0; at < count; at += 1) {
        const name = joined(bigEndian(number - pairing.before, 8), bigEndian(at, 4), bigEndian(count, 4));
        const sealed = await sealItem(pairing, name, bytes.subarray(at * ITEM_BYTES, (at + 1) * ITEM_BYTES));
        wire.send(joined(Uint8Array.of(1), name, sealed));
        if ((await wire.receive(ITEM_MS))[0] !== 1) {
          throw broken();
        }
      }
      await mark(number, { isLeft: true });
    }
  } finally {
    wire.close();
  }
}

/** Stores a pairing. Its daemon has none of the entries that wait. */
export async function beginPairing(made: Omit<Pairing, "before">): Promise<void> {
  await navigator.locks.request(OUTBOX, async () => {
    const before = await doneCount();
    await Promise.all((await store.getAll("outbox")).map(({ number }) => mark(number, { isLeft: false })));
    const transaction = store.transaction("pairing", "readwrite", DURABLE);
    await Promise.all([transaction.store.put({ ...made, before }, 0), transaction.done]);
  });
}

/** Lets one tab at a time work with the outbox and the pairing, as they are stored. */
export async function inTurn(work: (pairing: Pairing) => Promise<unknown>): Promise<void> {
  await navigator.locks.request(OUTBOX, async () => {
    const pairing = await store.get("pairing", 0);
    waiting.value = await store.getAll("outbox");
    await (pairing && work(pairing));
  });
}

/** Returns how many entries have left the outbox. */
async function doneCount(): Promise<number> {
  const transaction = store.transaction(["outbox", "numbers"]);
  return ((await transaction.objectStore("numbers").get("entries")) ?? 0) - (await transaction.objectStore("outbox").count());
}

/** Removes the entries that were sent, up to a number. */
async function removeTaken(last: number): Promise<void> {
  const taken = waiting.value.filter(({ number, isSent }) => isSent && number <= last);
  for (const entry of taken) {
    await noteTaken(entry);
    await store.delete("outbox", entry.number);
  }
  waiting.value = await store.getAll("outbox");
  taken.forEach(({ key }) => deliver({ type: "node.changed", key }));
}

async function mark(number: number, marks: Pick<Entry, "isSent" | "isLeft">): Promise<Entry> {
  const transaction = store.transaction("outbox", "readwrite", DURABLE);
  const entry = { ...((await transaction.store.get(number)) as Entry), ...marks };
  const [, all] = await Promise.all([transaction.store.put(entry), transaction.store.getAll(), transaction.done]);
  waiting.value = all;
  return entry;
}

async function sentBytes(pairing: Pairing, number: number): Promise<Bytes> {
  const { file, isSent: _, isLeft: __, ...said } = await mark(number, { isSent: true });
  const head = utf8(JSON.stringify({ ...said, number: number - pairing.before, type: file?.type }, wellFormed));
  return signed(pairing, joined(bigEndian(head.length, 4), head, new Uint8Array((await file?.arrayBuffer()) ?? [])));
}
