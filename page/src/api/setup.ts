// Whether this home has its device yet.

import { signal } from "@preact/signals";
import { ask } from "./client.ts";
import type { FoundAttachments, SetupDocument } from "./schema.ts";
import { session } from "./session.ts";

const NAME = "fractality-ready";
const WAIT_SECONDS = 25;
const RETRY_MS = 1000;

/** How far a home without a device is; null before the daemon has said it. */
export const setup = signal<SetupDocument | null>(null);

/** What the backup that was just restored had of its attachments. */
export const restored = signal<FoundAttachments | null>(null);

/** Whether the home has a device that is served. */
export const isReady = signal(false);

/**
 * Follows the state of the home until it is ready.
 *
 * It stays ready, so who comes back with the same session sees their thoughts at once.
 */
export async function untilReady(): Promise<void> {
  isReady.value = session.value !== null && localStorage.getItem(NAME) === session.value.id;
  while (!isReady.value) {
    const known = setup.value;
    const query = known === null ? {} : { after: known.revision, wait: WAIT_SECONDS };
    const answer = session.value && (await ask("GET /v1/setup", { query }).catch(() => null));
    if (answer === null) {
      // This browser is not signed in yet, or the daemon is away.
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    } else {
      setup.value = answer;
      isReady.value = answer.state === "ready";
    }
  }
  localStorage.setItem(NAME, session.value?.id ?? "");
}
