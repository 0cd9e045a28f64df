// Decides which space gets a note for which nobody chose a folder, and opens that note.
//
// A link or a row of the tree leads into a shared folder without a question. So the space of the
// tab does not say that somebody wants to share what they write next.

import { computed } from "@preact/signals";
import { abilities } from "../api/abilities.ts";
import { pageOf, shownSpace, spaceId } from "../api/space.ts";
import { addressTo, BY_HASH, hashOf } from "../shell/address.ts";
import { loadPart } from "../shell/loading.ts";
import { addressIn, goToAddress, type Place } from "../shell/route.ts";
import { beginWritingAhead, takeWrittenAhead } from "../shell/written_ahead.ts";
import { texts } from "../texts/texts.ts";
import { canEdit, sharedFolders, space } from "./current.ts";

/** Whether the tab shows a shared space that is a folder of the person's vault. */
export const isInSharedFolder = computed(() =>
  sharedFolders.value.some((each) => each.space === shownSpace.value),
);

/** The space of new notes and of templates; null for the personal one. */
export const spaceOfNew = computed(() => (isInSharedFolder.value ? null : shownSpace.value));

/** Whether the person may make a note without choosing a folder. */
export const canCreate = computed(() => isInSharedFolder.value || canEdit.value);

/** Returns a sentence on who can read a new note in a space. It is empty in a personal tab. */
export function readersOfNew(target: string | null): string {
  if (spaceId === null) {
    return "";
  }
  return target === null ? texts.arrange.inVault : texts.arrange.inSpace(space.value?.name ?? "");
}

/**
 * Opens a note of a space: at its end for writing, as a mind map, or else for reading.
 * On a phone another space needs a new page, so the promise then settles only when this page is left.
 */
export async function openNew(
  target: string | null,
  key: string,
  view?: "!" | "mind-map",
): Promise<void> {
  const names = view === undefined ? [] : [view];
  if (target === spaceId || !abilities.canWorkOffline) {
    const to: Place = view === "mind-map" ? [view, key] : ["thought", key, ...names];
    return goToAddress(addressIn(target, ...to));
  }
  beginWritingAhead(); // the shared note must not get what is typed for the private one
  await (await loadPart(() => import("../shell/saving.tsx"))).allStored();
  location.assign(pageOf(target) + addressTo(BY_HASH, hashOf(key), ...names));
  await new Promise((resolve) => addEventListener("pagehide", resolve, { once: true }));
  takeWrittenAhead();
}
