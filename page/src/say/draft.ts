// Keeps what was typed while the daemon was away, until it is kept or erased.
//
// Only in memory: what a browser stores is not encrypted. So the tab asks before it closes.
// A phone cannot ask, and stores notes in any case.

import { abilities } from "../api/abilities.ts";
import { nameInSpace } from "../api/space.ts";

const NAME = "fractality-draft";

/** By the name in their space. */
const drafts = new Map<string, string>();

export function keptDraft(): string {
  return (abilities.canStoreDrafts ? localStorage.getItem(nameInSpace(NAME)) : drafts.get(nameInSpace(NAME))) ?? "";
}

/** Keeps a text; an empty one ends this. */
export function keepDraft(text: string): void {
  const draft = text.trim() === "" ? "" : text;
  drafts.set(nameInSpace(NAME), draft);
  if (abilities.canStoreDrafts) {
    localStorage.setItem(nameInSpace(NAME), draft);
  } else if (![...drafts.values()].some(Boolean)) {
    removeEventListener("beforeunload", askFirst);
  } else {
    addEventListener("beforeunload", askFirst);
  }
}

function askFirst(event: Event): void {
  event.preventDefault();
}
