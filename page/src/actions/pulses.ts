// Gives a note energy when the person reads or edits it. Other devices and programs give their own.

import { useEffect } from "preact/hooks";
import { ask, isReachable } from "../api/client.ts";
import { type NodeRef, referenceTo } from "../api/space.ts";

const SITTING_MS = 3_600_000; // within this time, reading counts once, and so does editing
const READING_MS = 2000; // a note that is left sooner was only passed
const ENERGY = { reading: 0.25, edit: 1 };

/** When each use of each note was last counted in this tab. */
const counted = new Map<string, number>();
/** Pulses that wait for the daemon, such as on a phone that is offline. */
const waiting: (() => void)[] = [];

isReachable.subscribe((isBack) => {
  for (const send of isBack ? waiting.splice(0) : []) {
    send();
  }
});

export function pulse({ space, key }: NodeRef, energy = 1): Promise<unknown> {
  return ask("POST /v1/nodes/{key}/pulse", { path: { key }, body: { energy }, space });
}

export function countEdit(note: NodeRef): void {
  count("edit", note);
}

/** Pulses are synced, so in a shared space they would tell the members which notes one reads. */
export function useCountedReading(note: NodeRef): void {
  useEffect(() => {
    const timer = setTimeout(() => note.space === null && count("reading", note), READING_MS);
    return () => clearTimeout(timer);
  }, [note.key]);
}

function count(use: keyof typeof ENERGY, note: NodeRef): void {
  const name = `${use} ${referenceTo(note)}`;
  if (Date.now() - (counted.get(name) ?? 0) < SITTING_MS) {
    return;
  }
  counted.set(name, Date.now());
  const send = () => pulse(note, ENERGY[use]).catch(() => counted.delete(name));
  if (isReachable.peek()) {
    void send();
  } else {
    waiting.push(send);
  }
}
