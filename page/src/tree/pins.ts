// The thoughts that the person has pinned.

import { ask } from "../api/client.ts";
import type { NodeDocument } from "../api/schema.ts";
import { type SpaceId, type VaultNode, type NodeRef, located } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { inVault, useVault } from "../api/whole_vault.ts";

const changesPins = ({ type }: { type: string }) => /^(?:land\.changed|node\.)/.test(type);

/** Returns the pinned thoughts. The daemon keeps them with the land. */
export function usePins(space: SpaceId): readonly NodeDocument[] {
  return useAnswer("GET /v1/pins", { space }, changesPins).value?.items ?? [];
}

export function useVaultPins(): readonly VaultNode[] {
  const read = (signal: AbortSignal) =>
    inVault(async (space) => (await ask("GET /v1/pins", { signal, space })).items.map((node) => ({ ...node, space })));
  return useVault("pins", read, changesPins).value ?? [];
}

export function setPinned(note: NodeRef, isPinned: boolean): Promise<unknown> {
  return ask(isPinned ? "PUT /v1/pins/{key}" : "DELETE /v1/pins/{key}", located(note));
}
