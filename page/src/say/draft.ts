// Keeps what was typed while the daemon was away, until it is kept or erased.
//
// Only in memory: what a browser stores is not encrypted. So the tab asks before it closes.
// A phone cannot ask, and stores notes in any case.

import { abilities } from "../api/abilities.ts";

const NAME = "fractality-draft";

let draft = "";

export function keptDraft(): string {
  // The storage may still have a draft for each space.
  for (const name of Object.keys(localStorage).filter((each) => each.startsWith(`${NAME}-`))) {
    keepDraft([localStorage.getItem(NAME), localStorage.getItem(name)].filter(Boolean).join("\n"));
    localStorage.removeItem(name);
  }
  return (abilities.canStoreDrafts ? localStorage.getItem(NAME) : draft) ?? "";
}

/** Keeps a text; an empty one ends this. */
export function keepDraft(text: string): void {
  draft = text.trim() === "" ? "" : text;
  if (abilities.canStoreDrafts) {
    localStorage.setItem(NAME, draft);
  } else if (draft === "") {
    removeEventListener("beforeunload", askFirst);
  } else {
    addEventListener("beforeunload", askFirst);
  }
}

function askFirst(event: Event): void {
  event.preventDefault();
}
