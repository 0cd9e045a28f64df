// What a phone stores. Only the system encrypts it. The service worker uses this file, too.

import { type DBSchema, type IDBPDatabase, openDB } from "idb";
import type { EdgeDocument, NodeDocument } from "../api/schema.ts";
import type { Keys } from "./sealing.ts";

/** What a phone knows of its daemon. */
export interface Pairing extends Keys {
  addresses: string[];
  /** The place of its box, by the address of a relay. */
  relays: Record<string, string>;
}

/** Something that was written on the phone. It is not changed once it `isSent`. */
export interface Entry {
  kind: "thought" | "daily" | "text" | "label" | "property" | "file" | "move" | "delete" | "restore" | "pin" | "folder" | "request" | "undo";
  number: number;
  time: number;
  key: string;
  label: string;
  read?: string;
  text?: string;
  name?: string;
  file?: Blob;
  /** The name of a property that has changed from `before` to `value`. Null removes it. */
  property?: string;
  before?: unknown;
  value?: unknown;
  day?: string;
  /** The folder that a note moves to, or the new path of the folder at `path`. */
  folder?: string;
  path?: string;
  /** The method and path of a request to the API, which has the `body`. */
  request?: string;
  body?: string;
  /** The nodes that go to the trash, as the phone has them; `text` is a SHA-256. */
  known?: Record<string, Pick<NodeDocument, "label" | "metadata"> & { text: string }>;
  /** The labels that a request replaces, by key. */
  labels?: Record<string, string>;
  /** The number of the entry that this one reverts. */
  undoes?: number;
  /** What the daemon will make of the `text` of a daily note. It is not sent. */
  shown?: { body: string } & Pick<NodeDocument, "metadata" | "source">;
  /** The id of its shared space. */
  space?: string;
  /** The number of the previous entry for its space, unless that is one less. */
  after?: number;
  isSent?: boolean;
  /** Whether a relay has said that it keeps it. */
  isLeft?: boolean;
  /** Whether the daemon has skipped it. Then it only waits for the person. */
  isSkipped?: boolean;
}

export interface Note {
  node: NodeDocument;
  text?: string;
  /** The change of the node at which the text was read. */
  textOf?: string;
  /** Of all notes, those with the highest ranks are kept. It is a time, such as that of opening it. */
  rank: number;
  isPinned?: boolean;
  /** The keys of its tags. */
  tags?: string[];
  /** Those of its edges that no text gives; its children are in order. */
  edges?: EdgeDocument[];
  isDeleted?: boolean;
}

/** Returns a note as it is after its deletion. The trash is sorted by that time. */
export function trashed(note: Note, time: number): Note {
  return { ...note, node: { ...note.node, updated_at: new Date(time).toISOString() }, isDeleted: true };
}

export function madeNode(key: string, label: string, at: string): NodeDocument {
  const unknown = { energy: { atp: 1 }, sync: { safe_on: 1, pending: true }, consensus: [], changed_by: null, version: 0 };
  return { key, label, type: "thought", network: "default", metadata: {}, created_at: at, updated_at: at, body: false, ...unknown };
}

/** What another app has given; the person has not said yet whether to keep it. */
export interface Share {
  text: string;
  files: File[];
}

export interface Stores extends DBSchema {
  /** "trial" never outlives the transaction of `canStore`. */
  pairing: { key: 0 | "trial"; value: Pairing };
  /** The id of the outbox. It outlives a pairing, so that a daemon knows what it has taken. */
  id: { key: 0; value: string };
  /** "entries" and "megabytes"; by `storedName`, "keptAt", "firstKeptAt" and "erasureTag". */
  numbers: { key: string; value: number };
  outbox: { key: number; value: Entry };
  /** The keys of nodes, and the addresses of answers, are those of `storedName`. */
  notes: { key: string; value: Note };
  answers: { key: string; value: { address: string; body: Blob; time: number } };
  shares: { key: number; value: Share };
}

/** A transaction has ended when it is on the disk. */
export const DURABLE = { durability: "strict" } as const;

let opening: Promise<IDBPDatabase<Stores>> | undefined;

/** Returns an open connection. Do not keep it: iOS closes those of an app in the background (WebKit bug 197050). */
export async function database(): Promise<IDBPDatabase<Stores>> {
  const last = (opening ??= open());
  try {
    const connection = await last;
    connection.transaction("id").done.catch(() => undefined); // it throws if the connection is closed
    return connection;
  } catch {
    if (opening === last) {
      opening = open();
    }
    return opening;
  }
}

/** Returns whether keys survive being stored. Some iPhones refuse them, such as in Lockdown Mode. */
export async function canStore(keys: Keys): Promise<boolean> {
  try {
    const { store, done } = (await database()).transaction("pairing", "readwrite");
    done.catch(() => undefined);
    const trial = { ...keys, addresses: [], relays: {} };
    const [, read] = await Promise.all([store.put(trial, "trial"), store.get("trial"), store.delete("trial"), done]);
    return read?.secret instanceof CryptoKey;
  } catch {
    return false;
  }
}

function open(): Promise<IDBPDatabase<Stores>> {
  return openDB<Stores>("fractality", 1, {
    upgrade(made) {
      made.createObjectStore("pairing");
      void made.createObjectStore("id").put(btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(16)))), 0);
      made.createObjectStore("numbers");
      made.createObjectStore("outbox", { keyPath: "number" });
      made.createObjectStore("notes", { keyPath: "node.key" });
      made.createObjectStore("answers", { keyPath: "address" });
      made.createObjectStore("shares", { autoIncrement: true });
    },
  });
}
