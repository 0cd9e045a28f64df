// What is open beside the screen, and what the tab is called.

import { computed, effect, signal } from "@preact/signals";
import type { VaultNode } from "../api/space.ts";
import { spaceWith } from "../api/spaces.ts";
import { texts } from "../texts/texts.ts";
import { visits, activePane } from "./panes.ts";
import { nameOf, shortened } from "./reading.ts";
import { remembered } from "./remembered.ts";
import { place } from "./route.ts";
import { sidePane } from "./side_pane.ts";

const LONGEST_TITLE = 80;

const sidebar = sidePane("sidebar", 761);
export const hasTree = sidebar.isOpen;
/** Whether the sidebar covers the screen when it is open. */
export const isNarrow = sidebar.covers;
/** Whether somebody has just opened the tree; when the page is loaded, it only is there. */
export const wantsFocus = signal(false);
export const dialog = signal<"palette" | "keys" | null>(null);
/** Browsers keep titles in a file that is not encrypted. */
export const hidesTitles = remembered("no-titles");
/** The thought that is open. */
export const opened = signal<VaultNode | null>(null);
/** The name of the map that is open. */
export const mapTitle = signal<string | null>(null);

const title = computed(() => {
  const names: Record<string, string> = {
    alive: texts.sidebar.home,
    say: texts.say.name,
    graph: texts.shell.land,
    trash: texts.alive.kinds.trash.name,
    settings: texts.sidebar.settings,
    circles: texts.circles.name,
    time: texts.sidebar.home,
  };
  const [screen] = place.value;
  if (screen === "thought" && opened.value !== null && !hidesTitles.value) {
    return shortened(nameOf(opened.value), LONGEST_TITLE);
  }
  if (mapTitle.value !== null && !hidesTitles.value) {
    return shortened(mapTitle.value, LONGEST_TITLE);
  }
  return Object.hasOwn(names, screen) ? names[screen] : undefined;
});

/** Names the tab after what it shows; returns how to end this. */
export function followTitle(): () => void {
  return effect(() => {
    const space = visits[activePane.value].value?.space;
    const shared = space && !hidesTitles.value && spaceWith(space)?.name;
    document.title = [title.value, shared, "Fractality"].filter(Boolean).join(" · ");
  });
}
