// Reads from all spaces of the vault: the personal one, and those of its shared folders.

import { computed } from "@preact/signals";
import { ask, type Given, Problem } from "../api/client.ts";
import type { DaemonEvent } from "../api/event_stream.ts";
import { shownSpace, spaceId } from "../api/space.ts";
import { type Live, useReading } from "../api/use_answer.ts";
import { idOf, otherSpaces, sharedFolders, spaceWith } from "./current.ts";
import type { VaultNode } from "./references.ts";
import { useOtherSpaces } from "./refreshing.ts";

/** A space outside the vault stands alone. */
export const vaultSpaces = computed(() => {
  const shared = new Set(sharedFolders.value.map(({ space }) => space));
  const all = [null, ...[...shared].filter((id) => spaceWith(id) && !spaceWith(id)?.closed)];
  return all.includes(shownSpace.value) ? all : [shownSpace.value];
});

export const spacesOutside = computed(() =>
  otherSpaces.value.filter((each) => !vaultSpaces.value.includes(idOf(each))),
);

/** Joins the lists of all spaces. Another space that cannot answer, as on an offline phone, adds none. */
export async function inVault<T>(read: (space: string | null) => Promise<T[]>): Promise<T[]> {
  const lists = vaultSpaces.value.map((space) =>
    read(space).catch((error: unknown) => {
      if (space === spaceId || !(error instanceof Problem)) {
        throw error;
      }
      return [];
    }),
  );
  return (await Promise.all(lists)).flat();
}

/** Like `useReading`, for a `read` that calls `inVault`. */
export function useVault<T>(
  question: string,
  read: (signal: AbortSignal) => Promise<T>,
  concerns?: (event: DaemonEvent) => boolean,
): Live<T> {
  const live = useReading(JSON.stringify([question, vaultSpaces.value]), read, concerns);
  useOtherSpaces(live.refresh, vaultSpaces.value.length > 1);
  return live;
}

/** Returns up to `limit` nodes of each space, merged. */
export async function readVaultNodes(
  query: NonNullable<Given<"GET /v1/nodes">["query"]>,
  signal?: AbortSignal,
): Promise<VaultNode[]> {
  const nodes = await inVault(async (space) => {
    const { items } = await ask("GET /v1/nodes", { query, space, ...(signal && { signal }) });
    return items.map((node) => ({ ...node, space }));
  });
  return merged(nodes, query.order);
}

/** Sorts the nodes of several spaces by time or energy. One space keeps the daemon's order. */
export function merged(nodes: VaultNode[], order: string | null | undefined): VaultNode[] {
  const rank = (node: VaultNode) =>
    order === "energy" ? node.energy.atp : Date.parse(node.updated_at);
  return order && vaultSpaces.value.length > 1
    ? nodes.sort((one, other) => rank(other) - rank(one))
    : nodes;
}
