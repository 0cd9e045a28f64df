// What the web app can do where it runs. Shared screens ask this, and not whether it is a phone.

import type { NodeRef } from "./space.ts";

/** Stores changes on this device. The daemon gets them as soon as it is reachable. */
export interface Outbox {
  change(
    node: NodeRef & { label: string },
    to: { read: string; text: string } | { property: string; before: unknown; value: unknown },
  ): Promise<void>;
  /** Whether the daemon lacks something that was written here; with a node, of that one. */
  isOnlyHere(node?: NodeRef): boolean;
  /** What to show while `isOnlyHere` holds. */
  onlyHereText: string;
}

export interface Abilities {
  /** It may erase, query a map, and manage circles, folders and the model. */
  canAdminister: boolean;
  /** Requests are answered from a cache or queued while the daemon is unreachable. */
  canWorkOffline: boolean;
  /** A draft may be written to the browser's storage, which is not encrypted. */
  canStoreDrafts: boolean;
  /** Elements such as `<video>` can load a file from the daemon by its URL. */
  canStreamFiles: boolean;
  hasCommandLine: boolean;
  hasKeyboard: boolean;
  /** A button saves a new thought at once, without waiting for search hits. Enter begins a new line. */
  hasQuickCapture: boolean;
  /** Edits go through it. Without one, texts are edited live over a WebSocket. */
  outbox: Outbox | null;
}

/** Those of a browser on the daemon's computer, unless `setAbilities` was called at the start. */
export let abilities: Readonly<Abilities> = {
  canAdminister: true,
  canWorkOffline: false,
  canStoreDrafts: false,
  canStreamFiles: true,
  hasCommandLine: true,
  hasKeyboard: true,
  hasQuickCapture: false,
  outbox: null,
};

export function setAbilities(given: Abilities): void {
  abilities = given;
}
