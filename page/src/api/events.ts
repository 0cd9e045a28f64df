// Tells the page what happens in the daemon.
//
// A browser opens at most six connections to one server, so only one tab reads the
// stream; it tells the others. When it is closed, another tab goes on. Each space has its own
// stream, so that of a shared space is read only by a tab that is visible.

import { Problem, noteAnswer, send } from "./client.ts";
import { type DaemonEvent, eventsOf } from "./event_stream.ts";
import { paced } from "./pace.ts";
import { session } from "./session.ts";
import { nameInSpace, spaceId, onSpaceChange } from "./space.ts";

const NAME = "fractality-events";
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
  let channel: BroadcastChannel | undefined;
  let reading = new AbortController();
  const begin = () => {
    reading.abort();
    reading = new AbortController();
    const { signal } = reading;
    channel?.close();
    channel = new BroadcastChannel(nameInSpace(NAME));
    channel.onmessage = ({ data }: MessageEvent<DaemonEvent>) => deliver(data);
    const tell = (event: DaemonEvent) => {
      if (!signal.aborted) {
        deliver(event);
        channel?.postMessage(event);
      }
    };
    if (spaceId === null || !document.hidden) {
      void navigator.locks.request(channel.name, () => keepReading(tell, signal));
    }
  };
  begin();
  document.addEventListener("visibilitychange", () => spaceId !== null && begin());
  onSpaceChange(() => {
    isOpening = true;
    begin();
    listeners.forEach((listener) => listener({ type: "lost" })); // the sidebar had no events of this space
  });
}

async function keepReading(tell: (event: DaemonEvent) => void, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    await readStream(tell, signal).catch((error: unknown) => {
      // Else `isReachable` tells of it.
      if (spaceId !== null && error instanceof Problem && error.status !== 0) {
        tell({ type: "lost" }); // the space was left, or is closed
      }
    });
    await new Promise((resolve) => setTimeout(resolve, signal.aborted ? 0 : RETRY_MS));
  }
}

async function readStream(tell: (event: DaemonEvent) => void, signal: AbortSignal): Promise<void> {
  if (session.value === null) {
    return;
  }
  const { body } = await send("GET /v1/events", { signal });
  setTimeout(() => tell({ type: "lost" }), isOpening ? OPENING_MS : 0); // nobody heard what has happened until now
  isOpening = false;
  for await (const event of eventsOf(body as ReadableStream<Uint8Array>)) {
    tell(event);
  }
}

/** Tells this tab of an event. */
export function deliver(event: DaemonEvent): void {
  noteAnswer(true); // also in a tab that has only heard of it
  for (const listener of listeners) {
    listener(event);
  }
}
