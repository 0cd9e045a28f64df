// The connection of one text to the daemon, and by way of it to all who edit the text.
//
// docs/protocol/y-websocket.md says what the daemon does. What it has sent back is durable.

import type { Awareness } from "y-protocols/awareness";
import { WebsocketProvider, messageSync } from "y-websocket";
import { Doc, type Text } from "yjs";
import { Problem, ask } from "../api/client.ts";
import { type NodeRef, located } from "../api/space.ts";
import { proxyFault } from "../shell/notice.tsx";
import { keep, keepRefused, release } from "../shell/saving.tsx";
import { countEdit } from "../actions/pulses.ts";
import { Receipt } from "./receipt.ts";
import { words } from "./texts.ts";

/** Why the daemon does not take edits of this text any more; other ends are temporary. */
export const ENDS = { refused: 4403, deleted: 4404, renewed: 4410 } as const;

const TOO_LARGE = 1009;
const NOT_FOUND = 404;
/** A restart of the daemon causes fewer. */
const MOST_FAILURES = 4;

export interface LiveText {
  text: Text;
  /** Who else is here, and where. */
  awareness: Awareness;
}

/** What belongs to a text as long as it is open. */
export interface Opening extends NodeRef {
  /** Returns the title that the thought has now. */
  title: () => string;
  isDendron: boolean;
  isReadOnly?: boolean;
  /** Ends when the text is left. What was typed while the daemon was away is still sent. */
  signal: AbortSignal;
  /** Called if the daemon takes no more edits, with one of `ENDS`. */
  onEnd: (code: number) => void;
}

/** Opens a text, and returns it when it is complete; null if it was left before. */
export async function openText(opening: Opening): Promise<LiveText | null> {
  const { key, signal } = opening;
  const address = `${location.origin.replace(/^http/, "ws")}/v1/bodies`;
  const provider = new WebsocketProvider(address, encodeURIComponent(key), new Doc(), {
    params: await ticketFor(opening, signal),
    disableBc: true, // other tabs get the edits from the daemon, so that what they see is durable
  });
  const end = keepUntilStored(provider, opening);
  const noteFailure = watchUpgrades(provider);
  provider.on("closed", ({ code }) => end(code));
  provider.on("connection-close", (event) => {
    if (event?.code === TOO_LARGE) {
      queueMicrotask(() => end(ENDS.refused)); // it would be sent again and again
    } else if (provider.shouldConnect) {
      void prepareReturn(provider, opening, end).then(noteFailure);
    }
  });
  return new Promise((resolve) => {
    signal.addEventListener("abort", () => resolve(null));
    provider.once("sync", () => resolve({ text: provider.doc.getText("t"), awareness: provider.awareness }));
  });
}

async function ticketFor({ space, key }: NodeRef, signal?: AbortSignal): Promise<Record<string, string>> {
  const body = { path: `/v1/bodies/${encodeURIComponent(key)}` };
  const { ticket } = await ask("POST /v1/tickets", { space, body, signal });
  return space === null ? { ticket } : { ticket, space };
}

/** Says so if WebSockets keep failing while other requests work. Returns what to call after a failure. */
function watchUpgrades(provider: WebsocketProvider): (doesHttpWork: boolean) => void {
  let failures = 0;
  provider.on("status", ({ status }) => {
    if (status === "connected") {
      failures = 0;
      if (proxyFault.value === words.noWebSocket) {
        proxyFault.value = "";
      }
    }
  });
  return (doesHttpWork) => {
    failures = doesHttpWork && !provider.wsconnected ? failures + 1 : 0;
    // The daemon itself serves no HTTPS, so that is a proxy.
    if (failures >= MOST_FAILURES && location.protocol === "https:") {
      proxyFault.value = words.noWebSocket;
    }
  };
}

/** Gets a new ticket, because a daemon that was started anew does not know the old one. Returns whether it has one. */
async function prepareReturn(provider: WebsocketProvider, of: NodeRef, end: (code: number) => void): Promise<boolean> {
  try {
    provider.params = await ticketFor(of);
    await ask("GET /v1/nodes/{key}", located(of)); // a WebSocket does not tell why it is refused
    return true;
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    if (error.status === NOT_FOUND) {
      end(ENDS.deleted); // else the daemon is still away: the next attempt asks again
    }
    return false;
  }
}

/**
 * Ends a connection when its text is left, but not before the daemon has stored all that was typed.
 *
 * Returns what to call if the daemon takes no more.
 */
function keepUntilStored(provider: WebsocketProvider, { space, key, title, signal, onEnd }: Opening): (code: number) => void {
  const receipt = new Receipt(provider.doc);
  const describe = () => ({ title: title(), text: receipt.passages().join("\n\n") });
  let isOver = false;
  const close = () => {
    isOver = true;
    provider.destroy();
    provider.awareness.destroy();
  };
  const settle = () => {
    if (!receipt.isComplete) {
      keep(receipt, describe);
    } else if (signal.aborted) {
      close();
    }
  };
  provider.doc.on("update", (update: Uint8Array, origin: unknown) => {
    if (origin !== provider && !isOver) {
      receipt.expect(update);
      countEdit({ space, key });
      settle();
    }
  });
  afterSyncMessages(provider, (message) => {
    if (receipt.read(message)) {
      release(receipt); // the daemon is at work, so the wait for the rest begins anew
      queueMicrotask(settle);
    }
  });
  const leave = () => {
    provider.awareness.setLocalState(null);
    if (!isOver) {
      settle();
    }
  };
  signal.aborted ? leave() : signal.addEventListener("abort", leave);
  return (code) => {
    if (isOver) {
      return;
    }
    close();
    if (!receipt.isComplete) {
      const why = code === ENDS.deleted ? words.deleted : code === ENDS.renewed ? words.renewed : words.refused;
      keepRefused(receipt, describe(), why);
    }
    if (!signal.aborted) {
      onEnd(code);
    }
  };
}

/** The provider tells only of changes that are new to it, and so not of those that come back. */
function afterSyncMessages(provider: WebsocketProvider, listener: (message: Uint8Array) => void): void {
  const handle = provider.messageHandlers[messageSync];
  provider.messageHandlers[messageSync] = (encoder, decoder, ...others) => {
    const message = decoder.arr.subarray(decoder.pos);
    handle?.(encoder, decoder, ...others);
    listener(message);
  };
}
