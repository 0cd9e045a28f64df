// The protocol number, which must equal that of the daemon (docs/protocol/phone.md).

import { signal } from "@preact/signals";

export const PROTOCOL = 3;

/** The side that needs an update, since the daemon last stated another number. */
export const outdated = signal<"app" | "computer" | null>(null);

/** Throws unless the daemon has this app's number. A daemon that states none has 1. */
export function checkProtocol(protocol = 1): void {
  if (protocol === PROTOCOL) {
    outdated.value = null;
    return;
  }
  outdated.value = protocol < PROTOCOL ? "computer" : "app";
  throw new TypeError("The daemon has another protocol number.");
}
