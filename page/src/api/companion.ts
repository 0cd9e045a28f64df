// The parts and texts that only a phone has. `phone/main.tsx` fills them in; see also `abilities.ts`.

import type { ComponentType } from "preact";

export interface Companion {
  /** Takes the place of `fetch`: it asks by a link, or answers from what the phone keeps. */
  fetch(address: string, request: RequestInit): Promise<Response>;
  /** Says that a new thought is kept, and offers to open it. */
  tellKept(space: string | null, key: string): void;
  words: Record<"away" | "tooLarge" | "onComputer" | "erasing", string>;
  /** Stands in place of the sign-in. */
  Pairing: ComponentType;
  /** Stands in place of the settings of devices. */
  Settings: ComponentType<{ space: string | null; names: readonly string[] }>;
  /** Says whether there is a link, and asks about what other apps have shared. */
  Standing: ComponentType;
  /** Keeps a new thought with a photo. */
  Photo: ComponentType<{ space: string | null; text: string; onKept: (key: string) => void }>;
}

/** Null in the browser of a computer. */
export let phone: Companion | null = null;

export function becomePhone(companion: Companion): void {
  phone = companion;
}
