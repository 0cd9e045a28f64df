// The result that Enter opens if no note of this space has the words.

import { Problem } from "../api/client.ts";
import type { SearchHit } from "../api/schema.ts";
import { spaceId } from "../api/space.ts";
import { idOf, otherSpaces, type Space } from "../spaces/current.ts";
import { isUnwritten } from "./hit_list.tsx";
import { findMeant, findWorded } from "./hits.ts";

interface Group {
  /** Null for the space of this tab. */
  space: Space | null;
  items: readonly SearchHit[];
  isMeant?: boolean;
}

export interface FallbackHit {
  space: Space | null;
  hit: SearchHit;
}

/** Prefers the words in another space, then the meaning here, then the meaning elsewhere. */
export function fallbackHit(
  meant: readonly SearchHit[],
  elsewhere: readonly Group[],
): FallbackHit | undefined {
  const groups = [
    ...elsewhere.filter(({ isMeant }) => !isMeant),
    { space: null, items: meant },
    ...elsewhere.filter(({ isMeant }) => isMeant),
  ];
  return groups
    .flatMap(({ space, items }) => items.map((hit) => ({ space, hit })))
    .find(({ hit }) => !isUnwritten(hit));
}

/** Asks anew: what is shown can be behind the typing, and speed must not decide whether a note is made. */
export async function findFallbackHit(words: string): Promise<FallbackHit | undefined> {
  const { signal } = new AbortController();
  const findIn = async (space: Space): Promise<Group[]> => {
    try {
      const { items } = await findWorded(words, null, { space: idOf(space) });
      return [
        { space, items },
        { space, items: await findMeant(words, idOf(space), signal), isMeant: true },
      ];
    } catch (error) {
      if (error instanceof Problem) {
        return []; // the list of results reports it
      }
      throw error;
    }
  };
  const [meant, ...elsewhere] = await Promise.all([
    findMeant(words, spaceId, signal),
    ...otherSpaces.value.map(findIn),
  ]);
  return fallbackHit(meant, elsewhere.flat());
}
