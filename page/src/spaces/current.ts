// The spaces of this device, and what the person may do in the one that the tab shows.

import { computed, signal } from "@preact/signals";
import { type Answer, ask, Problem } from "../api/client.ts";
import { afterEvents } from "../api/events.ts";
import type { SharedVaultFolder } from "../api/schema.ts";
import { pageOf, shownSpace, spaceId } from "../api/space.ts";

export type Space = Answer<"GET /v1/spaces">["items"][number];

/** The personal space first; null before the daemon has answered. */
export const spaces = signal<readonly Space[] | null>(null);
/** The person's spaces that this device is not in. */
export const elsewhere = signal<Answer<"GET /v1/spaces">["elsewhere"]>([]);

/** The places of shared folders in the vaults. */
export const sharedFolders = signal<readonly SharedVaultFolder[]>([]);

/** Why the daemon has not listed them. */
export const listProblem = signal<Problem | null>(null);

/** The space of this tab, if the device has it. */
export const space = computed(() => spaceWith(shownSpace.value));
export const hasShared = computed(() => spaces.value?.some(({ personal }) => !personal) ?? false);
/** The spaces that are open, without that of this tab. */
export const otherSpaces = computed(
  () => spaces.value?.filter((each) => idOf(each) !== shownSpace.value && !each.closed) ?? [],
);
export const canEdit = computed(() => shownSpace.value === null || isWritable(space.value));
/** Whether the person may add and remove devices and relays. */
export const isAdmin = computed(() => shownSpace.value === null || space.value?.role === "admin");

/** Returns what names a space in addresses: null for the personal one. */
export function idOf({ id, personal }: Space): string | null {
  return personal ? null : id;
}

/** Returns the space that `idOf` names. */
export function spaceWith(id: string | null): Space | undefined {
  return spaces.value?.find((each) => idOf(each) === id);
}

export function isWritable(given: Space | undefined): boolean {
  return given?.personal || given?.role === "admin" || given?.role === "writer";
}

let requests = 0;

export async function readSpaces(): Promise<void> {
  const request = ++requests;
  try {
    const answer = await ask("GET /v1/spaces", { space: null });
    const { items, elsewhere: others = [], folders = [] } = answer;
    if (items.some(({ id, personal }) => personal && id === spaceId)) {
      location.replace(pageOf(null) + location.hash);
    } else if (request === requests) {
      spaces.value = items;
      elsewhere.value = others;
      sharedFolders.value = folders;
    }
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    listProblem.value = error;
  }
}

/** Keeps the list up to date; returns how to end this. */
export function followSpaces(): () => void {
  const read = () => void readSpaces();
  const end = afterEvents(
    // The places of shared folders are recorded in the personal land.
    ({ type }) => (spaceId === null ? type === "land.changed" : /^(?:sync|peer)\./.test(type)),
    read,
  );
  addEventListener("focus", read); // no event tells of a space that a command has made
  read();
  return () => {
    end();
    removeEventListener("focus", read);
  };
}
