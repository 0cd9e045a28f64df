// Names spaces and their nodes. There is no current space: a request names that of what it acts on.

import type { NodeDocument } from "./schema.ts";

/** Null for the personal space. */
export type SpaceId = string | null;

/** Two spaces can have the same key, so a key alone names no node. */
export interface NodeRef {
  space: SpaceId;
  key: string;
}

export type VaultNode = NodeDocument & NodeRef;

/** Returns what a request needs to name a node. */
export function located({ space, key }: NodeRef): { space: SpaceId; path: { key: string } } {
  return { space, path: { key } };
}

/** Returns a text that tells a node from those of all spaces. No key has a line break. */
export function referenceTo({ space, key }: NodeRef): string {
  return space === null ? key : `${space}\n${key}`;
}

/** Whether `other` is a node, or is an event about it. */
export function isSameNode(node: NodeRef, other: Partial<NodeRef> | null | undefined): boolean {
  return node.key === other?.key && node.space === (other.space ?? null);
}

/** Returns the name under which the browser stores something of a space. */
export function nameInSpace(name: string, space: SpaceId): string {
  return space === null ? name : `${name}-${space}`;
}
