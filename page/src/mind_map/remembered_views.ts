// Which notes open as mind maps in this browser, and how they are folded.
//
// A browser's storage is not encrypted, so it gets only hashes.

import { nameInSpace } from "../api/space.ts";
import { hashOf } from "../shell/address.ts";

interface RememberedView {
  isMap?: boolean;
  /** Fingerprints of topics. */
  folded?: number[];
  selected?: number;
}

export function rememberedView(key: string): RememberedView {
  return JSON.parse(localStorage.getItem(nameOf(key)) ?? "{}");
}

export function rememberView(key: string, view: RememberedView): void {
  localStorage.setItem(nameOf(key), JSON.stringify({ ...rememberedView(key), ...view }));
}

function nameOf(key: string): string {
  return nameInSpace(`fractality-view-${hashOf(key)}`);
}
