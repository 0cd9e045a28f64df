// All that members have told a circle, to search and to vote on.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { CircleDocument, StanceCount } from "../api/schema.ts";
import { useAnswer, useLast } from "../api/use_answer.ts";
import { changesCircles } from "./changes.ts";
import { moderation } from "./moderation_texts.ts";
import { canModerate } from "./question.tsx";
import { PostText } from "../previews/post_text.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { addressTo } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { HideButton } from "./hiding.tsx";
import { useGuestReport } from "./use_guest_report.ts";
import { Answers, Count } from "./voting.tsx";
import { words } from "./words.ts";

const SHOWN = 50;
export const MOST_WORDS = 1000; // characters, as the daemon takes them

type Order = keyof typeof words.orders;

/** The count leaves out guests' texts and includes hidden ones, so it is given only without such. */
export function titleOfEverything({ counts, has_guests }: CircleDocument): string {
  return has_guests || counts.hidden ? moderation.everything : words.everything(counts.contributions);
}

export function Everything({ circle }: { circle: CircleDocument }) {
  const [q, setWords] = useState("");
  const [order, setOrder] = useState<Order>("newest");
  const [cursors, setCursors] = useState<readonly string[]>([]);
  const [hidden, setHidden] = useState(false);
  const guests = new Map(useGuestReport(circle)?.texts?.map((each) => [each.id, each.guests]));
  const hiddenCount = circle.counts.hidden ?? 0;
  return (
    <section class="opinion-list" aria-label={titleOfEverything(circle)}>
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
        {canModerate(circle) && (hidden || hiddenCount > 0) && (
          <label class="notes-choice">
            <input type="checkbox" checked={hidden} onInput={(event) => setHidden(event.currentTarget.checked)} />
            {moderation.onlyHidden(hiddenCount)}
          </label>
        )}
      </div>
      {[undefined, ...cursors].map((cursor, at) => (
        <Some
          key={at}
          circle={circle}
          guests={guests}
          query={{ q, order, ...(hidden && { hidden }), ...(cursor && { cursor }) }}
          onMore={at === cursors.length ? (next) => setCursors([...cursors, next]) : null}
        />
      ))}
    </section>
  );
}

interface SomeProps {
  circle: CircleDocument;
  guests: ReadonlyMap<string, StanceCount | null>;
  query: { q: string; order: Order; hidden?: boolean; cursor?: string };
  onMore: ((cursor: string) => void) | null;
}

function Some({ circle, guests, query, onMore }: SomeProps) {
  const { id, state } = circle;
  const given = { path: { id }, query: { ...query, mine: false, limit: SHOWN } };
  const { value, problem, refresh } = useAnswer("GET /v1/circles/{id}/contributions", given, changesCircles);
  const found = useLast(value);
  const next = value?.next; // not that of the question before
  return (
    <>
      <ErrorLine problem={problem} onRetry={refresh} />
      {found?.items.length === 0 && <p class="faint">{query.q ? words.nothingFound : query.hidden ? moderation.noneHidden : words.nothingTold}</p>}
      <ul class="circle-said-by">
        {found?.items.map((each) => (
          <li key={each.id}>
            <q dir="auto">{each.text}</q>
            {(each.excerpt || each.whole) && <PostText text={each.excerpt} loadWhole={each.whole ? () => ask("GET /v1/circles/{id}/posts/{post}", { path: { id, post: each.id } }) : undefined} />}
            <small>
              <bdi>{each.mine ? texts.circles.you : each.by_guest ? moderation.byGuest : each.alias}</bdi> ·{" "}
              {each.hidden && moderation.hidden}
              {each.votes && <Count votes={each.votes} divided={each.divided ?? false} />}{" "}
              <OfGuests votes={guests.get(each.id)} />
              {each.consensus && (
                <a class="circle-resonates" href={addressTo("circles", id, each.consensus)}>
                  {texts.circles.resonates}
                </a>
              )}
            </small>
            <div class="opinion-ways">
              {state === "active" && !each.hidden && <Answers circle={id} of={each} given={each.vote ?? null} onDone={refresh} />}
              <HideButton circle={circle} of={each} onDone={refresh} />
            </div>
          </li>
        ))}
      </ul>
      {next && onMore && <Button onClick={() => onMore(next)}>{texts.circles.more}</Button>}
    </>
  );
}

function OfGuests({ votes }: { votes: StanceCount | null | undefined }) {
  return <>{votes && `· ${words.votes(votes)} (${words.results.guests}) `}</>;
}
