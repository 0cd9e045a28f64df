// Reads long lists: more of them as somebody scrolls.

import { useState } from "preact/hooks";
import { type Given, type Problem, ask } from "../api/client.ts";
import type { NodeDocument } from "../api/schema.ts";
import type { SpaceId, VaultNode } from "../api/space.ts";
import { changesNodes } from "../api/use_answer.ts";
import { inVault, merged, useVault } from "../api/whole_vault.ts";

/** So many thoughts are read at first. If there are fewer, these are all. */
export const FIRST = 100;
const MOST_AT_ONCE = 1000; // the daemon answers no more

/** Which thoughts a list has, and in which order. */
export type Query = NonNullable<Given<"GET /v1/nodes">["query"]>;
type Asked = { query: Query; signal: AbortSignal; space: string | null };

export interface Pages {
  /** The thoughts so far, or null before the first answer. */
  nodes: readonly VaultNode[] | null;
  problem: Problem | null;
  /** Reads more of them, if there are more. */
  more: () => void;
}

/** Shows the beginning of a list, and keeps it up to date. A trash lists either deleted notes or the copies that sharing left. */
export function usePages(only: SpaceId, query: Query, showsMoved = false): Pages {
  const question = JSON.stringify([query, showsMoved]);
  const [wanted, setWanted] = useState({ question, count: FIRST });
  const count = wanted.question === question ? wanted.count : FIRST;
  const { value: nodes, problem, refresh } = useVault(
    question,
    async (signal) => {
      const read = (space: string | null) => readNodes({ query, signal, space }, count, showsMoved);
      return merged(await inVault(read, only), query.order).slice(0, count);
    },
    changesNodes(),
  );
  const more = () => {
    if (nodes !== null && nodes.length >= count) {
      setWanted({ question, count: 2 * count }); // so all readings together are only twice the list
      refresh();
    }
  };
  return { nodes, problem, more };
}

async function readNodes(given: Asked, count: number, showsMoved: boolean): Promise<VaultNode[]> {
  const nodes = new Map<string, VaultNode>(); // one can move to the next page meanwhile
  let cursor: string | null = null;
  do {
    const limit = Math.min(Math.max(count - nodes.size, FIRST), MOST_AT_ONCE);
    const page = await readPage({ ...given, query: { ...given.query, limit, cursor } });
    const listed = page.items.filter(({ moved_to }) => Boolean(moved_to) === showsMoved);
    listed.forEach((node) => nodes.set(node.key, { ...node, space: given.space }));
    cursor = page.next;
  } while (cursor !== null && nodes.size < count);
  return [...nodes.values()];
}

/** Has a type of its own, because the cursor of a page comes from the page before. */
function readPage(given: Asked): Promise<{ items: NodeDocument[]; next: string | null }> {
  return ask("GET /v1/nodes", given);
}
