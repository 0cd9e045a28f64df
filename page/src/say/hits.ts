// Asks for the hits of what somebody is typing: by words at once, all else after a pause.

import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { Problem, ask, isReachable } from "../api/client.ts";
import type { NamedList, NearDocument, SearchHit, SearchList } from "../api/schema.ts";
import { marked } from "../land/marked.ts";
import { useFinding } from "../shell/finding.ts";

const FIRST = 6;
export const MOST_MEANT = 4;
const PAGE = 30;
const MOST_LETTERS = 500; // of a search
const LEAST_MEANT = 3; // characters: fewer mean nothing
const DAY_MS = 86_400_000;
const NAMES = /#|\[\[/;

export interface Filters {
  tag: string;
  folder: string;
  /** How many days ago the last change may be; empty for any. */
  days: string;
}

/** The hits by words for one question. */
export interface Worded extends Pick<SearchList, "items" | "next"> {
  words: string;
}

interface Hits {
  /** The last answer stays until the next one is there. */
  shown: Worded;
  problem: Problem | null;
  /** Returns the answer for what is typed now, as soon as it is there. */
  latest: () => Promise<Worded>;
  more: () => Promise<void>;
}

/** Finds what has all words. With `filters` these are all hits in pages, else the first few. */
export function useWorded(words: string, filters: Filters | null): Hits {
  const [shown, setShown] = useState<Worded>({ words: "", items: [], next: null });
  const [problem, setProblem] = useState<Problem | null>(null);
  const asked = useRef<Promise<Worded> | null>(null);
  useLayoutEffect(() => {
    const aborting = new AbortController();
    const answer = findWorded(words, filters, { signal: aborting.signal });
    asked.current = answer;
    answer.then(
      (found) => {
        if (!aborting.signal.aborted) {
          setShown(found);
          setProblem(null);
        }
      },
      (error: unknown) => {
        if (!aborting.signal.aborted) {
          asked.current = null;
          setShown({ words: "", items: [], next: null });
          setProblem(error instanceof Problem ? error : null);
        }
      },
    );
    return () => aborting.abort();
  }, [words, JSON.stringify(filters), isReachable.value]);
  const anew = () => findWorded(words, filters, {});
  const latest = () => asked.current?.catch(anew) ?? anew();
  // What is shown may still be the answer to the question before.
  const more = async () => {
    const question = asked.current;
    const before = await latest();
    if (!before.next) {
      return;
    }
    const { items, next } = await findWorded(words, filters, { cursor: before.next });
    const known = new Set(before.items.map(({ node }) => node.key));
    const longer = { words, items: [...before.items, ...items.filter(({ node }) => !known.has(node.key))], next };
    if (asked.current === question) {
      asked.current = Promise.resolve(longer);
      setShown(longer);
    }
  };
  return { shown, problem, latest, more };
}

export async function findWorded(
  words: string,
  filters: Filters | null,
  { cursor, ...sending }: { cursor?: string | null; signal?: AbortSignal; space?: string | null },
): Promise<Worded> {
  if (words === "") {
    return { words, items: [], next: null };
  }
  const { tag = "", folder = "", days = "" } = filters ?? {};
  const query = {
    q: shortEnough(words),
    mode: "text",
    all_words: true,
    limit: filters ? PAGE : FIRST,
    ...(tag.trim() && { tag: tag.trim() }),
    ...(folder.trim() && { folder: folder.trim() }),
    ...(days && { since: new Date(Date.now() - Number(days) * DAY_MS).toISOString() }),
    ...(cursor && { cursor }),
  } as const;
  return { words, ...(await ask("GET /v1/search", { query, ...sending })) };
}

function shortEnough(words: string): string {
  return [...words].slice(0, MOST_LETTERS).join("");
}

/** Returns the hits in a space that only their meaning finds. */
export async function findMeant(words: string, space: string | null, signal: AbortSignal): Promise<SearchHit[]> {
  const query = { q: shortEnough(words), limit: 2 * FIRST };
  const { items } = words.length < LEAST_MEANT ? { items: [] } : await ask("GET /v1/search", { query, space, signal });
  return items.filter(({ found_by }) => found_by === "meaning");
}

interface Meant {
  hits: readonly SearchHit[];
  near: NearDocument | null;
  /** What the text names; that is linked when it is kept. */
  named: NamedList | null;
}

const NOTHING: Meant = { hits: [], near: null, named: null };

/** Returns what is close in meaning, and what others in a circle said. */
export function useMeant(text: string, circle: string | null): Meant {
  const look = async (words: string, signal: AbortSignal): Promise<Meant> => {
    if (words.length < LEAST_MEANT) {
      return NOTHING;
    }
    const search = () => ask("GET /v1/search", { query: { q: shortEnough(words), limit: 2 * FIRST }, signal });
    const [first, near, named] = await Promise.all([
      search(),
      ask("POST /v1/near", { body: { text: words, circle, limit: FIRST }, signal }),
      NAMES.test(words) ? ask("POST /v1/named", { body: words, signal }) : null,
    ]);
    // The model was still loading for the search, but has answered since.
    const { items } = first.cause && !near.cause ? await search() : first;
    return { hits: items.filter(({ found_by }) => found_by === "meaning"), near, named };
  };
  const found = useFinding(text, look, circle ?? "") ?? NOTHING;
  useEffect(() => {
    marked.value = found.near?.place ?? null;
    return () => {
      marked.value = null;
    };
  }, [found]);
  return text.trim() === "" ? NOTHING : found;
}
