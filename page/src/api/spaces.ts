// The spaces of this device, and what the person may do in each.

import { computed, signal } from "@preact/signals";
import { type Answer, ask, Problem } from "./client.ts";
import { afterEvents } from "./events.ts";
import type { SharedVaultFolder } from "./schema.ts";
import type { SpaceId } from "./space.ts";

export type Space = Answer<"GET /v1/spaces">["items"][number];

/** The personal space first; null before the daemon has answered. */
export const spaces = signal<readonly Space[] | null>(null);
/** The person's spaces that this device is not in. */
export const elsewhere = signal<Answer<"GET /v1/spaces">["elsewhere"]>([]);

/** The requests to join that wait for their inviters. */
export const joinRequests = signal<Answer<"GET /v1/spaces">["requests"]>([]);

/** The places of shared folders in the vaults. */
export const sharedFolders = signal<readonly SharedVaultFolder[]>([]);

/** Why the daemon has not listed them. */
export const listProblem = signal<Problem | null>(null);

export const hasShared = computed(() => spaces.value?.some(({ personal }) => !personal) ?? false);

/** Whether other people have some of the notes. */
export const isSharing = computed(() =>
  openSpaces.value.some((each) => !each.personal && each.members.some(({ is_me }) => !is_me)),
);
export const openSpaces = computed(() => spaces.value?.filter(({ closed }) => !closed) ?? []);
/** The ids of the open spaces. The personal one is known before the daemon has answered. */
export const vaultSpaces = computed(() => [
  null,
  ...openSpaces.value.flatMap((each) => idOf(each) ?? []),
]);

export function canEdit(space: SpaceId): boolean {
  return isAdmin(space) || spaceWith(space)?.role === "writer";
}

/** Whether the person may add and remove devices and relays. */
export function isAdmin(space: SpaceId): boolean {
  return space === null || spaceWith(space)?.role === "admin";
}

/** Whether a shared space has a folder in the person's vault. */
export function isInVault(space: SpaceId): boolean {
  return sharedFolders.value.some((each) => each.space === space);
}

/** Returns the path that a file or folder of a space has in the vault. Both begin with a source. */
export function pathInVault(space: SpaceId, path: string): string {
  const [top = "", ...below] = path.split("/");
  const shared = sharedFolders.value.find((each) => each.space === space && each.source === top);
  return [shared?.path ?? top, ...below].join("/");
}

/** Returns what names a space in addresses: null for the personal one. */
export function idOf({ id, personal }: Space): SpaceId {
  return personal ? null : id;
}

/** Returns the space that `idOf` names. */
export function spaceWith(id: SpaceId): Space | undefined {
  return spaces.value?.find((each) => idOf(each) === id);
}

let requests = 0;
let listed = "";

export async function readSpaces(): Promise<void> {
  const request = ++requests;
  try {
    const answer = await ask("GET /v1/spaces", {});
    const { items, elsewhere: others = [], folders = [] } = answer;
    // Most components read the list, so an equal one must not render them again.
    if (request === requests && JSON.stringify(answer) !== listed) {
      listed = JSON.stringify(answer);
      spaces.value = items;
      elsewhere.value = others;
      joinRequests.value = answer.requests ?? [];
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
  void readSpaces();
  return afterEvents(
    // The places of shared folders are recorded in the personal land.
    ({ type, space }) =>
      type === "spaces.changed" ||
      (space ? /^(?:sync|peer)\./.test(type) : type === "land.changed"),
    readSpaces,
  );
}
