// The result that Enter opens if no note of the vault has all words.

import { Problem } from "../api/client.ts";
import type { SearchHit } from "../api/schema.ts";
import { idOf, type Space } from "../spaces/current.ts";
import { spacesOutside } from "../spaces/whole_vault.ts";
import { hasAllWords, isUnwritten } from "./hit_list.tsx";
import { findWorded } from "./hits.ts";

interface Group {
  /** Null for the vault. */
  space: Space | null;
  items: readonly SearchHit[];
}

export interface FallbackHit {
  space: Space | null;
  hit: SearchHit;
}

/** Prefers the words in another space, then meaning, then a partial match. */
export function fallbackHit(
  here: readonly SearchHit[],
  elsewhere: readonly Group[],
): FallbackHit | undefined {
  const groups = [{ space: null, items: here }, ...elsewhere].map(({ space, items }) => ({
    space,
    items: items.filter((hit) => !isUnwritten(hit)),
  }));
  const group =
    groups.find(({ items }) => items.some(hasAllWords)) ??
    groups.find(({ items }) => items.some(({ found_by }) => found_by === "meaning")) ??
    groups.find(({ items }) => items.length > 0);
  const hit = group?.items[0];
  return group && hit && { space: group.space, hit };
}

/** Asks anew: what is shown can be behind the typing, and speed must not decide whether a note is made. */
export async function findFallbackHit(words: string): Promise<FallbackHit | undefined> {
  const findIn = async (space: Space): Promise<Group[]> => {
    try {
      const { items } = await findWorded(words, null, { space: idOf(space) });
      return [{ space, items }];
    } catch (error) {
      if (error instanceof Problem) {
        return []; // the list of results reports it
      }
      throw error;
    }
  };
  const [here, ...elsewhere] = await Promise.all([
    findWorded(words, null, {}),
    ...spacesOutside.value.map(findIn),
  ]);
  return fallbackHit(here.items, elsewhere.flat());
}
