// Tells the page what happens in all spaces of the daemon.
//
// A browser opens at most six connections to one server, so only one tab reads the
// stream; it tells the others. When it is closed, another tab goes on.

import { isLocked, noteAnswer, send } from "./client.ts";
import { type DaemonEvent, eventsOf } from "./event_stream.ts";
import { paced } from "./pace.ts";
import { session } from "./session.ts";

const NAME = "fractality-all-events";
const RETRY_MS = 2000;
/** While the page opens, it asks for all that it shows. It does so again only after this time. */
const OPENING_MS = 1500;

let isOpening = true;

const listeners = new Set<(event: DaemonEvent) => void>();

/**
 * Does something soon after events that concern it, but not for each of them.
 *
 * Returns how to end this.
 */
export function afterEvents(concerns: (event: DaemonEvent) => boolean, work: () => unknown): () => void {
  const pace = paced(work);
  const listener = (event: DaemonEvent) => {
    if (event.type === "lost" || concerns(event)) {
      pace.want();
    }
  };
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
    pace.end();
  };
}

/** Calls a function with each event, at once. Returns how to end this. */
export function atEvents(listener: (event: DaemonEvent) => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Begins to listen, in this tab or by way of another one. */
export function followEvents(): void {
  const channel = new BroadcastChannel(NAME);
  channel.onmessage = ({ data }: MessageEvent<DaemonEvent>) => deliver(data);
  const tell = (event: DaemonEvent) => {
    deliver(event);
    channel.postMessage(event);
  };
  void navigator.locks.request(NAME, async () => {
    for (;;) {
      await (session.value && readStreams(tell).catch(() => undefined)); // `isReachable` tells of it
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  });
}

async function readStreams(tell: (event: DaemonEvent) => void): Promise<void> {
  const reading = new AbortController();
  try {
    const { body } = await send("GET /v1/events", { space: null, query: { all_spaces: true }, signal: reading.signal });
    setTimeout(() => tell({ type: "lost" }), isOpening ? OPENING_MS : 0); // nobody heard what has happened until now
    isOpening = false;
    for await (const event of eventsOf(body as ReadableStream<Uint8Array>)) {
      tell({ space: null, ...event });
    }
  } finally {
    reading.abort();
  }
}

/** Tells this tab of an event. */
export function deliver(event: DaemonEvent): void {
  noteAnswer(true); // also in a tab that has only heard of it
  isLocked.value = false;
  for (const listener of listeners) {
    listener(event);
  }
}
