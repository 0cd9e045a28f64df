// The hits of a search in the other spaces, in a group for each.

import { useLayoutEffect, useState } from "preact/hooks";
import { Problem } from "../api/client.ts";
import type { SearchHit } from "../api/schema.ts";
import { pageOf } from "../api/space.ts";
import { HitList, idOfHit } from "../say/hit_list.tsx";
import { type Filters, findMeant, findWorded, MOST_MEANT, type Worded } from "../say/hits.ts";
import { finding } from "../say/texts.ts";
import { useFinding } from "../shell/finding.ts";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { addressTo } from "../shell/route.ts";
import { idOf, otherSpaces, type Space } from "./current.ts";
import { nameOfSpace, words as spaceWords } from "./texts.ts";

interface HitGroup extends Worded {
  space: Space;
  problem: Problem | null;
  /** Whether its hits are close in meaning, and lack the words. */
  isMeant?: boolean;
}

interface HitsElsewhere {
  groups: readonly HitGroup[];
  /** The address of each hit, by the id of its element. */
  addresses: ReadonlyMap<string, string>;
  more: (group: HitGroup) => Promise<void>;
}

/** Finds what has all words, and without `filters` what is close in meaning. The last answer stays until the next one is there. */
export function useElsewhere(words: string, filters: Filters | null): HitsElsewhere {
  const [groups, setGroups] = useState<readonly HitGroup[]>([]);
  const others = otherSpaces.value;
  useLayoutEffect(() => {
    if (others.length + groups.length === 0) {
      return undefined;
    }
    const aborting = new AbortController();
    const { signal } = aborting;
    const find = (space: Space): Promise<HitGroup> =>
      findWorded(words, filters, { signal, space: idOf(space) }).then(
        (found) => ({ ...found, space, problem: null }),
        (error: unknown) => {
          const problem = error instanceof Problem && error.status !== 0 ? error : null;
          return { words, items: [], next: null, space, problem };
        },
      );
    void Promise.all(others.map(find)).then((found) => {
      if (!signal.aborted) {
        setGroups(found.filter(({ items, problem }) => items.length > 0 || problem));
      }
    });
    return () => aborting.abort();
  }, [words, JSON.stringify(filters), others.map(({ id }) => id).join()]);
  const more = async (group: HitGroup) => {
    const given = { cursor: group.next, space: idOf(group.space) };
    const { items, next } = await findWorded(group.words, filters, given);
    const known = new Set(group.items.map(({ node }) => node.key));
    const added = items.filter(({ node }) => !known.has(node.key));
    const longer = { ...group, items: [...group.items, ...added], next };
    setGroups((all) => all.map((each) => (each === group ? longer : each)));
  };
  const all = [...groups, ...useMeantElsewhere(filters ? "" : words, groups)];
  const links = all.flatMap(({ space, items }) => items.map((hit) => linkTo(space, hit)));
  return { groups: all, addresses: new Map(links.map(({ id, href }) => [id, href])), more };
}

/** Returns what is close in meaning, and not among the hits by words. Those report any problem. */
function useMeantElsewhere(words: string, worded: readonly HitGroup[]): HitGroup[] {
  const others = otherSpaces.value;
  const look = (paused: string, signal: AbortSignal) =>
    Promise.all(
      others.map(async (space) => {
        const items = await findMeant(paused, idOf(space), signal).catch(() => []);
        return { space, items };
      }),
    );
  const found = useFinding(others.length > 0 ? words : "", look, others.map(({ id }) => id).join());
  return (words === "" ? [] : (found ?? [])).flatMap(({ space, items: hits }) => {
    const known = worded.find((each) => each.space.id === space.id)?.items ?? [];
    const items = hits
      .filter((hit) => !known.some(({ node }) => node.key === hit.node.key))
      .slice(0, MOST_MEANT);
    return items.length > 0
      ? [{ space, items, words, next: null, problem: null, isMeant: true }]
      : [];
  });
}

/** Two spaces can have the same key. The words stay out of the address, as always. */
export function linkTo(space: Space, hit: SearchHit): { id: string; href: string } {
  const href = pageOf(idOf(space)) + addressTo("thought", hit.node.key);
  return { id: `${space.id}-${idOfHit(hit)}`, href };
}

interface ElsewhereProps {
  hits: HitsElsewhere;
  chosen: string | undefined;
  /** Shows all hits; null if they are shown. */
  onAll: (() => void) | null;
}

export function Elsewhere({ hits: { groups, more }, chosen, onAll }: ElsewhereProps) {
  return (
    <>
      {groups.map((group) => {
        const { space, items, words, next, problem, isMeant } = group;
        const name = isMeant ? spaceWords.closeIn(nameOfSpace(space)) : nameOfSpace(space);
        return (
          <section key={`${space.id} ${isMeant}`} aria-label={name}>
            <h2 class={space.personal ? "kind" : "kind kind-others"}>{name}</h2>
            <ErrorLine problem={problem} />
            <HitList
              hits={items}
              words={words}
              chosen={chosen}
              linkOf={(hit) => linkTo(space, hit)}
            />
            {next && (
              <Button onClick={onAll ?? (() => more(group))}>
                {onAll ? finding.all : finding.more}
              </Button>
            )}
          </section>
        );
      })}
    </>
  );
}
