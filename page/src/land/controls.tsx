// The filter and the switches of the graph.

import { ask, Problem } from "../api/client.ts";
import type { SpaceId } from "../api/space.ts";
import { changesNodes, useLast, useReading } from "../api/use_answer.ts";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { type Remarked, SearchRemark } from "../shell/search_remark.tsx";
import { texts } from "../texts/texts.ts";
import { hidesLinks, showsAttachments } from "./options.ts";

/** The daemon answers no more. */
const MOST_MATCHES = 1000;
const LONGEST = 500;
const TYPING_MS = 150;

export interface Matches extends Remarked {
  numbers: number[];
  hasMore: boolean;
}

interface Filtered {
  /** Null without a filter. */
  matches: Matches | null;
  problem: Problem | null;
}

export function useMatches(space: SpaceId, typed: string): Filtered {
  const [q, withFiles] = [typed.trim(), showsAttachments.value];
  const { value, problem } = useReading(
    `${withFiles} ${q}`,
    async (signal) => ({ matches: q === "" ? null : await find(space, q, withFiles, signal) }),
    changesNodes(),
  );
  return { matches: useLast(value)?.matches ?? null, problem };
}

async function find(
  space: SpaceId,
  q: string,
  withFiles: boolean,
  signal: AbortSignal,
): Promise<Matches> {
  await new Promise((resolve) => setTimeout(resolve, TYPING_MS));
  const query = { q, mode: "text", all_words: true, limit: MOST_MATCHES } as const;
  const found = await ask("GET /v1/search", {
    space,
    query: { ...query, syntax: "operators" },
    signal,
  }).catch((error: unknown) => {
    if (error instanceof Problem && [400, 422].includes(error.status)) {
      return ask("GET /v1/search", { space, query, signal }); // an operator that is half typed
    }
    throw error;
  });
  const keys = found.items.map(({ node }) => node.key);
  const { items } = await ask("POST /v1/nodes/read", { space, body: { keys }, signal });
  const shown = items.filter(({ type }) => withFiles || type !== "file");
  return { ...found, numbers: shown.map(({ number }) => number), hasMore: Boolean(found.next) };
}

interface ControlsProps extends Filtered {
  typed: string;
  onInput: (typed: string) => void;
}

export function Controls({ typed, onInput, matches, problem }: ControlsProps) {
  const toggle = (option: typeof hidesLinks) => () => {
    option.value = !option.value;
  };
  return (
    <div class="land-controls">
      <input
        type="search"
        dir="auto"
        value={typed}
        maxLength={LONGEST}
        aria-label={texts.land.filter}
        placeholder={texts.land.filter}
        onInput={({ currentTarget }) => onInput(currentTarget.value)}
      />
      <Button isPressed={!hidesLinks.value} onClick={toggle(hidesLinks)}>
        {texts.land.links}
      </Button>
      <Button isPressed={showsAttachments.value} onClick={toggle(showsAttachments)}>
        {texts.land.attachments}
      </Button>
      <p aria-live="polite">
        {matches && texts.land.matches(matches.numbers.length, matches.hasMore)}
      </p>
      <SearchRemark answer={matches} />
      <ErrorLine problem={problem} />
    </div>
  );
}
