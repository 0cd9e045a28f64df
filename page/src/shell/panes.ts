// The two panes of the window: the main one, and a second note to its right.

import { computed, signal } from "@preact/signals";
import { createContext } from "preact";
import type { NodeRef, SpaceId } from "../api/space.ts";
import type { Place } from "./address.ts";

export type Pane = "main" | "second";

/** One stay at a place. Back and Forward return to it, so it has the same `id` then. */
export interface Visit {
  id: string;
  place: Place;
  /** That of the note, or the one that the person has chosen for a view. */
  space: SpaceId;
  /** The note was found by a search, so its text takes the focus. */
  isFound?: boolean;
}

/** Other screens need the whole width. */
const SHARING_SCREENS = new Set([
  "thought",
  "t",
  "mind-map",
  "neighbourhood",
  "graph",
  "tag",
  "home",
]);

const NOTE_SCREENS = new Set(["thought", "mind-map", "neighbourhood"]);

export const visits = {
  /** It stays the same while the search is open. */
  main: signal<Visit | null>(null),
  second: signal<Visit | null>(null),
};

/** The pane that a component is in. */
export const InPane = createContext<Pane>("main");

const room = globalThis.matchMedia?.("(min-width: 1000px)");
/** Whether the window is wide enough for two notes. */
export const canSplit = signal(room?.matches ?? false);
room?.addEventListener("change", () => {
  canSplit.value = room.matches;
});

export function hasRoomBeside([screen]: Place): boolean {
  return SHARING_SCREENS.has(screen);
}

/** Whether a click or a key asks for the second pane, as in Obsidian. */
export function wantsBeside({ ctrlKey, metaKey, altKey }: MouseEvent | KeyboardEvent): boolean {
  return (ctrlKey || metaKey) && altKey;
}

/** Whether the second pane is shown. */
export const isSplit = computed(
  () =>
    canSplit.value &&
    visits.second.value !== null &&
    visits.main.value !== null &&
    hasRoomBeside(visits.main.value.place),
);

export const lastUsedPane = signal<Pane>("main");
/** The pane on which the palette and the keys act. */
export const activePane = computed(() => (isSplit.value ? lastUsedPane.value : "main"));

/** Returns the pane that an element is in, also inside a shadow root. */
export function paneOf(element: Element): Pane {
  const root = element.getRootNode();
  if (root instanceof ShadowRoot) {
    return paneOf(root.host);
  }
  return element.closest(".second-pane") ? "second" : "main";
}

/** Makes the pane active that is clicked or gets the focus. */
export function followActivePane(): void {
  const use = ({ target }: Event) => {
    if (target instanceof Element && target.closest("main") && !target.closest(".say-place")) {
      lastUsedPane.value = paneOf(target);
    }
  };
  addEventListener("focusin", use, true);
  addEventListener("pointerdown", use, true);
}

/** Whether a visit shows a note: its text, its mind map or its neighbourhood. */
export function shows(visit: Visit | null, { space, key }: NodeRef): boolean {
  return visit?.space === space && visit.place[1] === key && NOTE_SCREENS.has(visit.place[0]);
}
