// The hits of a search in the spaces outside the vault, in a group for each.

import { useLayoutEffect, useState } from "preact/hooks";
import { Problem } from "../api/client.ts";
import type { SearchHit } from "../api/schema.ts";
import { pageOf } from "../api/space.ts";
import { HitList, idOfHit, placeOfHit } from "../say/hit_list.tsx";
import { type Filters, findWorded, isCutShort, type Worded, withModel } from "../say/hits.ts";
import { SearchRemark } from "../say/search_remark.tsx";
import { finding } from "../say/texts.ts";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { addressTo } from "../shell/route.ts";
import { idOf, type Space } from "./current.ts";
import { nameOfSpace } from "./texts.ts";
import { spacesOutside } from "./whole_vault.ts";

interface HitGroup extends Worded {
  space: Space;
  problem: Problem | null;
}

interface HitsElsewhere {
  groups: readonly HitGroup[];
  /** The address of each hit, by the id of its element. */
  addresses: ReadonlyMap<string, string>;
  more: (group: HitGroup) => Promise<void>;
}

/** Searches each of them. The last answer stays until the next one is there. */
export function useElsewhere(words: string, filters: Filters | null): HitsElsewhere {
  const [groups, setGroups] = useState<readonly HitGroup[]>([]);
  const others = spacesOutside.value;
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
    const show = (found: HitGroup[]) => {
      if (!signal.aborted) {
        setGroups(
          found.filter((each) => each.items.length > 0 || each.problem || isCutShort(each)),
        );
      }
    };
    const again = async (group: HitGroup) => ({
      ...group,
      ...(await withModel(group, filters, { signal, space: idOf(group.space) })),
    });
    void Promise.all(others.map(find)).then(async (found) => {
      show(found);
      show(await Promise.all(found.map(again)));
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
  const links = groups.flatMap(({ space, items }) => items.map((hit) => linkTo(space, hit)));
  return { groups, addresses: new Map(links.map(({ id, href }) => [id, href])), more };
}

/** Two spaces can have the same key. The words stay out of the address, as always. */
export function linkTo(space: Space, hit: SearchHit): { id: string; href: string } {
  const location = hit.location ? { ...hit.location, text: "" } : null;
  const place = placeOfHit({ ...hit, location, passage: null }, "");
  const href = pageOf(idOf(space)) + addressTo(...place);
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
        const { space, items, words, next, problem } = group;
        const name = nameOfSpace(space);
        return (
          <section key={space.id} aria-label={name}>
            <h2 class={space.personal ? "kind" : "kind kind-others"}>{name}</h2>
            <ErrorLine problem={problem} />
            {isCutShort(group) && <SearchRemark answer={group} />}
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
