// Names the notes of all spaces in one vault. Two spaces can have the same key.

import type { NodeDocument } from "../api/schema.ts";
import { pageOf, spaceId } from "../api/space.ts";
import { addressTo } from "../shell/address.ts";

/** No key has a line break. */
const SEPARATOR = "\n";

/** A node that may be of another space than the tab's. Null is the personal one. */
export type VaultNode = NodeDocument & { space?: string | null };

/** Returns the reference to a node. In the space of the tab, that is just its key. */
export function referenceTo({ key, space = spaceId }: Pick<VaultNode, "key" | "space">): string {
  return space === spaceId ? key : (space ?? "") + SEPARATOR + key;
}

/** Returns what a request needs to name the node of a reference. */
export function located(reference: string): { path: { key: string }; space: string | null } {
  const at = reference.indexOf(SEPARATOR);
  const space = at < 0 ? spaceId : reference.slice(0, at) || null;
  return { path: { key: reference.slice(at + 1) }, space };
}

export function isElsewhere(reference: string): boolean {
  return reference.includes(SEPARATOR);
}

/** Returns the address of a note in another space. It has a line's number, but no words. */
export function addressElsewhere(reference: string, line?: number): string {
  const { path, space } = located(reference);
  const at = line === undefined ? "" : `/${encodeURIComponent(`:${line}:`)}`;
  return pageOf(space) + addressTo("thought", path.key) + at;
}
