// Which notes open as mind maps in this browser, and how they are folded.
//
// A browser's storage is not encrypted, so it gets only hashes.

import { type NodeRef, nameInSpace } from "../api/space.ts";
import { hashOf } from "../shell/address.ts";

interface RememberedView {
  isMap?: boolean;
  /** Fingerprints of topics. */
  folded?: number[];
  selected?: number;
}

export function rememberedView(note: NodeRef): RememberedView {
  return JSON.parse(localStorage.getItem(nameOf(note)) ?? "{}");
}

export function rememberView(note: NodeRef, view: RememberedView): void {
  localStorage.setItem(nameOf(note), JSON.stringify({ ...rememberedView(note), ...view }));
}

function nameOf(note: NodeRef): string {
  return nameInSpace(`fractality-view-${hashOf(note.key)}`, note.space);
}
