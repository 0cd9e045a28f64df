// All that members have told a circle, to search and to vote on.

import { useState } from "preact/hooks";
import type { CircleDocument } from "../api/schema.ts";
import { useAnswer, useLast } from "../api/use_answer.ts";
import { changesCircles } from "../circles/changes.ts";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { addressTo } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { Answers, Count } from "./voting.tsx";
import { words } from "./words.ts";

const SHOWN = 50;
const MOST_WORDS = 1000; // characters, as the daemon takes them

type Order = keyof typeof words.orders;

export function Everything({ circle }: { circle: CircleDocument }) {
  const [q, setWords] = useState("");
  const [order, setOrder] = useState<Order>("newest");
  const [cursors, setCursors] = useState<readonly string[]>([]);
  return (
    <section class="opinion-list" aria-label={words.everything(circle.counts.contributions)}>
      <div class="opinion-search" onInput={() => setCursors([])}>
        <input
          type="search"
          value={q}
          maxLength={MOST_WORDS}
          aria-label={words.search}
          placeholder={words.search}
          onInput={(event) => setWords(event.currentTarget.value)}
        />
        <select aria-label={words.order} value={order} onInput={(event) => setOrder(event.currentTarget.value as Order)}>
          {Object.entries(words.orders).map(([name, title]) => (
            <option key={name} value={name}>
              {title}
            </option>
          ))}
        </select>
      </div>
      {[undefined, ...cursors].map((cursor, at) => (
        <Some
          key={at}
          circle={circle}
          query={{ q, order, ...(cursor && { cursor }) }}
          onMore={at === cursors.length ? (next) => setCursors([...cursors, next]) : null}
        />
      ))}
    </section>
  );
}

interface SomeProps {
  circle: CircleDocument;
  query: { q: string; order: Order; cursor?: string };
  onMore: ((cursor: string) => void) | null;
}

function Some({ circle: { id, state }, query, onMore }: SomeProps) {
  const given = { path: { id }, query: { ...query, mine: false, limit: SHOWN } };
  const { value, problem, refresh } = useAnswer("GET /v1/circles/{id}/contributions", given, changesCircles);
  const found = useLast(value);
  const next = value?.next; // not that of the question before
  return (
    <>
      <ErrorLine problem={problem} onRetry={refresh} />
      {found?.items.length === 0 && <p class="faint">{query.q ? words.nothingFound : words.nothingTold}</p>}
      <ul class="circle-said-by">
        {found?.items.map((each) => (
          <li key={each.id}>
            <q dir="auto">{each.text}</q>
            <small>
              <bdi>{each.mine ? texts.circles.you : each.alias}</bdi> ·{" "}
              {each.votes && <Count votes={each.votes} divided={each.divided ?? false} />}{" "}
              {each.consensus && (
                <a class="circle-resonates" href={addressTo("circles", id, each.consensus)}>
                  {texts.circles.resonates}
                </a>
              )}
            </small>
            {state === "active" && <Answers circle={id} of={each} given={each.vote ?? null} onDone={refresh} />}
          </li>
        ))}
      </ul>
      {next && onMore && <Button onClick={() => onMore(next)}>{texts.circles.more}</Button>}
    </>
  );
}
