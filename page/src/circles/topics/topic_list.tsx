// Topics in a list, each with the excerpts of its members side by side.

import { useState } from "preact/hooks";
import type { CircleDocument, CircleTopicDocument } from "../../api/schema.ts";
import { useAnswer, useLast } from "../../api/use_answer.ts";
import { Button, ErrorLine } from "../../shell/pieces.tsx";
import { addressTo } from "../../shell/route.ts";
import { texts } from "../../texts/texts.ts";
import { changesTopics } from "./changes.ts";
import { OwnNotes } from "./own_notes.tsx";
import { Posts } from "./posts.tsx";
import { words } from "./texts.ts";

const FIRST_SHOWN = 12;
export const MOST_LISTED = 1000; // the daemon answers no more
const SIDE_BY_SIDE = 4;

/** Returns the limit of a list, and a function that raises it. */
export function useLimit(first: number): [number, () => void] {
  const [limit, setLimit] = useState(first);
  return [limit, () => setLimit(Math.min(MOST_LISTED, 4 * limit))];
}

/** All topics, those of most people first. */
export function TopicList({ circle: { id } }: { circle: CircleDocument }) {
  const [limit, showMore] = useLimit(FIRST_SHOWN);
  const given = { path: { id }, query: { limit } };
  const { value, problem, refresh } = useAnswer(
    "GET /v1/circles/{id}/topics",
    given,
    changesTopics,
  );
  const found = useLast(value);
  return (
    <>
      <ErrorLine problem={problem} onRetry={refresh} />
      {found && found.total > 0 && (
        <section class="topic-section" aria-label={words.allTopics}>
          <h2 class="kind">{words.allTopics}</h2>
          {found.items.map((topic) => (
            <ListedTopic key={topic.key} circle={id} topic={topic} />
          ))}
          {found.next && <Button onClick={showMore}>{texts.circles.more}</Button>}
        </section>
      )}
    </>
  );
}

/** Under several titles, each post says which one is its own. */
export function subjectOf({ label, titles = [] }: CircleTopicDocument): string {
  return titles.length > 1 ? "" : label;
}

/** The titles of a topic's posts that clearly differ from its label. */
export function OtherTitles({ topic: { titles = [] } }: { topic: CircleTopicDocument }) {
  return titles.length > 1 && <bdi class="topic-titles">{titles.slice(1).join(" · ")}</bdi>;
}

export function ListedTopic({ circle, topic }: { circle: string; topic: CircleTopicDocument }) {
  const { key, label, people, holders, posts, post_count } = topic;
  const count = Math.min(holders.length, SIDE_BY_SIDE);
  return (
    <article class="topic-entry">
      <div class="topic-head">
        <h3 dir="auto">
          <a href={addressTo("circles", circle, key)}>{label}</a>
        </h3>
        <OtherTitles topic={topic} />
        <small>{words.size(people, post_count)}</small>
        <OwnNotes circle={circle} topic={topic} />
      </div>
      <Posts posts={posts.filter(({ mine }) => !mine).slice(0, count)} subject={subjectOf(topic)} />
    </article>
  );
}
