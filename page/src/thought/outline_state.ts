// Whether the outline of a note is shown.

import { computed, signal } from "@preact/signals";
import { hasTree } from "../shell/beside.ts";
import { remembered } from "../shell/remembered.ts";
import { isWhole } from "../shell/whole.ts";

function matches(query: string) {
  const list = matchMedia(query);
  const holds = signal(list.matches);
  list.addEventListener("change", () => {
    holds.value = list.matches;
  });
  return holds;
}

const hasRoom = matches("(min-width: 900px)");
const hasRoomBesideTree = matches("(min-width: 1180px)");

/** Beside the text it stays, and the browser remembers it. Else it covers the text until a heading is chosen. */
export const isBeside = computed(
  () => isWhole.value && (hasTree.value ? hasRoomBesideTree : hasRoom).value,
);

const showsBeside = remembered("outline");
const showsOver = signal(false);

export const showsOutline = computed(() => (isBeside.value ? showsBeside : showsOver).value);

export function toggleOutline(): void {
  (isBeside.value ? showsBeside : showsOver).value = !showsOutline.value;
}

export function uncoverText(): void {
  showsOver.value = false;
}
