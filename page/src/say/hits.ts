// Asks for the hits of what somebody is typing at once, and for all else after a pause.

import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { Problem, ask, isReachable } from "../api/client.ts";
import type { NamedList, NearDocument, SearchList, SearchHit } from "../api/schema.ts";
import { type SpaceId, referenceTo } from "../api/space.ts";
import { marked } from "../land/marked.ts";
import { useFinding } from "../shell/finding.ts";
import { sharedFolders, vaultSpaces } from "../api/spaces.ts";
import { inVault } from "../api/whole_vault.ts";
import type { VaultHit } from "./hit_list.tsx";
import type { Remarked } from "../shell/search_remark.tsx";
import { folderInSpace, mergedHits } from "./vault_hits.ts";

const FIRST = 8;
const MOST_NEAR = 6;
const TYPING_SECONDS = 0.03; // a model that is busy or slow must not delay the list
const RETRY_MS = 150; // the next key may make it needless
const MODEL_SECONDS = 30;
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

/** The hits for one question. */
export interface Worded extends Pick<SearchList, "next">, Remarked {
  items: VaultHit[];
  /** Why words alone were used. */
  cause?: string | null;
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

/** With `filters` it finds all hits in pages, else the first few. Another `round` searches again. */
export function useWorded(words: string, filters: Filters | null, round = 0): Hits {
  const [shown, setShown] = useState<Worded>({ words: "", items: [], next: null });
  const [problem, setProblem] = useState<Problem | null>(null);
  const asked = useRef<Promise<Worded> | null>(null);
  useLayoutEffect(() => {
    const aborting = new AbortController();
    const answer = findWorded(words, filters, { signal: aborting.signal, ...(!filters && { wait: TYPING_SECONDS }) });
    asked.current = answer;
    answer.then(
      (found) => {
        if (!aborting.signal.aborted) {
          setShown(found);
          setProblem(null);
          void withModel(found, filters, { signal: aborting.signal }).then((better) => {
            if (better !== found && asked.current === answer) {
              asked.current = Promise.resolve(better);
              setShown(better);
            }
          });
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
  }, [words, JSON.stringify(filters), isReachable.value, round, vaultSpaces.value.join()]);
  const anew = () => findWorded(words, filters, {});
  const latest = () => asked.current?.catch(anew) ?? anew();
  // What is shown may still be the answer to the question before.
  const more = async () => {
    const question = asked.current;
    const before = await latest();
    if (!before.next) {
      return;
    }
    const { items, ...rest } = await findWorded(words, filters, { cursor: before.next });
    const known = new Set(before.items.map(({ node }) => referenceTo(node)));
    const longer = { ...rest, items: [...before.items, ...items.filter(({ node }) => !known.has(referenceTo(node)))] };
    if (asked.current === question) {
      asked.current = Promise.resolve(longer);
      setShown(longer);
    }
  };
  return { shown, problem, latest, more };
}

interface Sending {
  signal?: AbortSignal;
}

/** Searches again if the model did not answer in time. */
async function withModel(found: Worded, filters: Filters | null, sending: Sending): Promise<Worded> {
  if (!found.cause) {
    return found;
  }
  await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  return sending.signal?.aborted ? found : findWorded(found.words, filters, { ...sending, wait: MODEL_SECONDS }).catch(() => found);
}

type Asking = Sending & { cursor?: string | null; wait?: number };

/** Searches the whole vault. Its cursor lists those of the spaces. */
export async function findWorded(words: string, filters: Filters | null, asking: Asking): Promise<Worded> {
  const cursors = new Map<string | null, string>(JSON.parse(asking.cursor ?? "[]"));
  const answers = await inVault(async (space) => {
    const folder = folderInSpace(filters?.folder ?? "", sharedFolders.value.filter((each) => each.space === space));
    if (folder === null || (asking.cursor && !cursors.has(space))) {
      return [];
    }
    const found = await findInSpace(space, words, filters && { ...filters, folder }, { ...asking, cursor: cursors.get(space) ?? null });
    return [{ ...found, space, items: found.items.map((hit) => ({ ...hit, node: { ...hit.node, space } })) }];
  });
  const items = mergedHits(answers.map((each) => each.items), words);
  const next = answers.flatMap((each) => (each.next ? [[each.space, each.next]] : []));
  const isCut = !filters && answers.length > 1 && items.length > FIRST;
  const remarked = answers.find(isCutShort) ?? answers.find(({ cause }) => cause) ?? answers[0];
  return { ...remarked, words, items: isCut ? items.slice(0, FIRST) : items, next: isCut || next.length > 0 ? JSON.stringify(next) : null };
}

/** Other remarks are about the query, so all spaces give the same. */
function isCutShort({ messages }: Worded): boolean {
  return JSON.stringify(messages ?? {}).includes("search.cut_short");
}

async function findInSpace(space: SpaceId, words: string, filters: Filters | null, { cursor, wait, signal }: Asking): Promise<Omit<Worded, "items"> & { items: SearchHit[] }> {
  if (words === "") {
    return { words, items: [], next: null };
  }
  const query = {
    q: shortEnough(words),
    limit: filters ? PAGE : FIRST,
    ...filterQuery(filters),
    ...(cursor && { cursor }),
    ...(wait && { wait }),
  } as const;
  return { words, ...(await ask("GET /v1/search", { query: { ...query, syntax: "operators" }, space, signal })) };
}

/** Returns filters as the API takes them. */
export function filterQuery(filters: Filters | null): { tag?: string; folder?: string; since?: string } {
  const { tag = "", folder = "", days = "" } = filters ?? {};
  return {
    ...(tag.trim() && { tag: tag.trim() }),
    ...(folder.trim() && { folder: folder.trim() }),
    ...(days && { since: new Date(Date.now() - Number(days) * DAY_MS).toISOString() }),
  };
}

export function shortEnough(words: string): string {
  return [...words].slice(0, MOST_LETTERS).join("");
}

interface Meant {
  near: NearDocument | null;
  /** What the text names; that is linked when it is kept. */
  named: NamedList | null;
}

const NOTHING: Meant = { near: null, named: null };

/** Returns what the text names, and what others in a circle said. */
export function useMeant(space: SpaceId, text: string): Meant {
  const look = async (words: string, signal: AbortSignal): Promise<Meant> => {
    if (words.length < LEAST_MEANT) {
      return NOTHING;
    }
    const [near, named] = await Promise.all([
      ask("POST /v1/near", { space, body: { text: words, limit: MOST_NEAR }, signal }),
      NAMES.test(words) ? ask("POST /v1/named", { space, body: words, signal }) : null,
    ]);
    return { near, named };
  };
  const found = useFinding(text, look, `${space}`) ?? NOTHING;
  useEffect(() => {
    marked.value = found.near?.place ?? null;
    return () => {
      marked.value = null;
    };
  }, [found]);
  return text.trim() === "" ? NOTHING : found;
}
