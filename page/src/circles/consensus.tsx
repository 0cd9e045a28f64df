// One consensus node: what was said, by whom, and what the circle thinks of it.

import { useEffect, useRef, useState } from "preact/hooks";
import type { CircleDocument, CirclePost, MemberText } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Facets } from "../opinions/facets.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { changesCircles } from "../opinions/changes.ts";
import { PostText } from "../previews/post_text.tsx";
import { changesTopics } from "./topics/changes.ts";
import { OwnNotes } from "./topics/own_notes.tsx";
import { TopicVotes } from "./topics/votes.tsx";

const FIRST_SHOWN = 8;

interface ConsensusProps {
  circle: CircleDocument;
  /** Its key. */
  of: string;
  /** Whether the person has chosen it; then it comes into view on a narrow screen. */
  isWanted: boolean;
}

export function Consensus({ circle, of: key, isWanted }: ConsensusProps) {
  const path = { id: circle.id, key };
  const { value: node, problem } = useAnswer("GET /v1/circles/{id}/consensus/{key}", { path }, changesCircles);
  const topic = useAnswer("GET /v1/circles/{id}/topics/{key}", { path }, changesTopics).value;
  const heading = useRef<HTMLHeadingElement>(null);
  const isThere = node !== null;
  useEffect(() => {
    if (isThere && isWanted) {
      heading.current?.focus({ preventScroll: true });
      heading.current?.scrollIntoView({ block: "nearest" });
    }
  }, [isThere]);
  if (node === null) {
    return problem?.status === 404 ? <p class="faint">{texts.circles.faded}</p> : <ErrorLine problem={problem} />;
  }
  return (
    <aside class="circle-consensus">
      <p class="kind kind-others">{texts.circles.speak(node.contributor_count)}</p>
      <h2 ref={heading} tabIndex={-1} dir="auto">
        {node.label}
      </h2>
      <ErrorLine problem={problem} />
      <TopicVotes circle={circle} node={node} />
      <Texts members={node.members} posts={topic?.posts ?? []} />
      {topic && <OwnNotes circle={circle.id} topic={topic} />}
      <Facets circle={circle} node={node} />
    </aside>
  );
}

function Texts({ members, posts }: { members: readonly MemberText[]; posts: readonly CirclePost[] }) {
  const excerpts = new Map(posts.map(({ id, excerpt }) => [id, excerpt]));
  const [isWhole, setWhole] = useState(false);
  const shown = isWhole ? members : members.slice(0, FIRST_SHOWN);
  return (
    <>
      <ul class="circle-said-by">
        {shown.map(({ id, text, alias, mine }) => (
          <li key={id}>
            <q dir="auto">{text}</q>
            {excerpts.get(id) && <PostText text={excerpts.get(id) ?? ""} />}
            <small dir="auto">{mine ? texts.circles.you : alias}</small>
          </li>
        ))}
      </ul>
      {shown.length < members.length && (
        <Button onClick={() => setWhole(true)}>{texts.circles.moreTexts(members.length - shown.length)}</Button>
      )}
    </>
  );
}
