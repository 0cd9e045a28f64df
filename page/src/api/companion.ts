// What is different if the page is the app of a phone. `phone/main.tsx` fills it in.

import type { ComponentType } from "preact";
import type { NodeDocument } from "./schema.ts";

export interface Companion {
  /** Takes the place of `fetch`: it asks by a link, or answers from what the phone keeps. */
  fetch(address: string, request: RequestInit): Promise<Response>;
  /** Stores a change on the phone. A daemon gets it as soon as one is reached. */
  change(node: Pick<NodeDocument, "key" | "label">, to: { read: string; text: string } | { label: string }): Promise<void>;
  /** Whether a daemon lacks something that was written here; with a key, of this thought. */
  isOnlyHere(key?: string): boolean;
  /** Says that a new thought is kept, and offers to open it. */
  tellKept(key: string): void;
  words: Record<"onlyHere" | "away" | "tooLarge" | "onComputer", string>;
  /** Stands in place of the sign-in. */
  Pairing: ComponentType;
  /** Says whether there is a link, and asks about what other apps have shared. */
  Standing: ComponentType;
  /** Keeps a new thought with a photo. */
  Photo: ComponentType<{ text: string; onKept: (key: string) => void }>;
}

/** Null in the browser of a computer. */
export let phone: Companion | null = null;

export function becomePhone(companion: Companion): void {
  phone = companion;
}
