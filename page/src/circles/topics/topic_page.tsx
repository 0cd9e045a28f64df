// One topic of a circle without a question: all its excerpts, and below them the votes.

import { useEffect, useRef, useState } from "preact/hooks";
import type { CircleDocument, CircleTopicDocument, ConsensusDetail } from "../../api/schema.ts";
import { useAnswer } from "../../api/use_answer.ts";
import { changesCircles } from "../../opinions/changes.ts";
import { Facets } from "../../opinions/facets.tsx";
import { FoldButton } from "../../shell/fold.tsx";
import { Button, ErrorLine } from "../../shell/pieces.tsx";
import { texts } from "../../texts/texts.ts";
import { changesTopics } from "./changes.ts";
import { OwnNotes } from "./own_notes.tsx";
import { Posts } from "./posts.tsx";
import { words } from "./texts.ts";
import { OtherTitles, subjectOf } from "./topic_list.tsx";
import { TopicVotes } from "./votes.tsx";

const FIRST_SHOWN = 12;

export function TopicPage({ circle, of: key }: { circle: CircleDocument; of: string }) {
  const given = { path: { id: circle.id, key } };
  const asked = useAnswer("GET /v1/circles/{id}/topics/{key}", given, changesTopics);
  const node = useAnswer("GET /v1/circles/{id}/consensus/{key}", given, changesCircles).value;
  const { value: topic, problem } = asked;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), [topic === null]);
  if (problem?.status === 404) {
    return <p class="faint">{texts.circles.faded}</p>;
  }
  return (
    <>
      <ErrorLine problem={problem} onRetry={asked.refresh} />
      {topic && (
        <article class="topic-page">
          <div class="topic-head">
            <h2 ref={heading} tabIndex={-1} dir="auto">
              {topic.label}
            </h2>
            <OtherTitles topic={topic} />
            <small>{words.size(topic.people, topic.post_count)}</small>
            <OwnNotes circle={circle.id} topic={topic} />
          </div>
          <TopicPosts topic={topic} />
          {node && <FoldedVotes circle={circle} node={node} />}
        </article>
      )}
    </>
  );
}

export function TopicPosts({ topic }: { topic: CircleTopicDocument }) {
  const { posts } = topic;
  const [isWhole, setWhole] = useState(false);
  const ordered = [...posts].sort((one, other) => Number(one.mine) - Number(other.mine));
  const shown = isWhole ? ordered : ordered.slice(0, FIRST_SHOWN);
  return (
    <>
      <Posts posts={shown} subject={subjectOf(topic)} />
      {shown.length < posts.length && (
        <Button onClick={() => setWhole(true)}>
          {texts.circles.moreTexts(posts.length - shown.length)}
        </Button>
      )}
    </>
  );
}

/** Most topics are subjects, and no claims. So this starts open only if somebody has voted. */
function FoldedVotes({ circle, node }: { circle: CircleDocument; node: ConsensusDetail }) {
  const [isOpen, setOpen] = useState(node.affirm + node.dissent > 0);
  return (
    <div class="topic-votes">
      <FoldButton isOpen={isOpen} onToggle={() => setOpen(!isOpen)}>
        {words.votes}
      </FoldButton>
      {isOpen && <TopicVotes circle={circle} node={node} />}
      {isOpen && <Facets circle={circle} node={node} />}
    </div>
  );
}
