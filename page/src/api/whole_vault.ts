// Reads from all spaces of this device at once.

import { ask, type Given, Problem } from "./client.ts";
import type { DaemonEvent } from "./event_stream.ts";
import type { SpaceId, VaultNode } from "./space.ts";
import { vaultSpaces } from "./spaces.ts";
import { type Live, useReading } from "./use_answer.ts";

/**
 * Joins the lists of all spaces, or gives `only` that of a shared one.
 * Among several, a shared space that cannot answer, as on an offline phone, adds none.
 */
export async function inVault<T>(
  read: (space: SpaceId) => Promise<T[]>,
  only: SpaceId = null,
): Promise<T[]> {
  const lists = (only === null ? vaultSpaces.value : [only]).map((space) =>
    read(space).catch((error: unknown) => {
      if (space === only || !(error instanceof Problem)) {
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
  return useReading(JSON.stringify([question, vaultSpaces.value]), read, concerns);
}

/** Returns up to `limit` nodes of each space, merged. */
export async function readVaultNodes(
  query: NonNullable<Given<"GET /v1/nodes">["query"]>,
  signal?: AbortSignal,
  only: SpaceId = null,
): Promise<VaultNode[]> {
  const nodes = await inVault(async (space) => {
    const { items } = await ask("GET /v1/nodes", { query, space, signal });
    return items.map((node) => ({ ...node, space }));
  }, only);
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
