// What the person's circles have for the open note: replies, matches, or updates of saved posts.

import { ask } from "../../api/client.ts";
import type { DaemonEvent } from "../../api/event_stream.ts";
import type { CircleDocument } from "../../api/schema.ts";
import { located, referenceTo, type VaultNode } from "../../api/space.ts";
import { useAnswer, useReading } from "../../api/use_answer.ts";
import { FoldButton } from "../../shell/fold.tsx";
import { remembered } from "../../shell/remembered.ts";
import { NoteReplies } from "../replies/note_replies.tsx";
import { changesTopics } from "../topics/changes.ts";
import { Posts } from "../topics/posts.tsx";
import { AddLaterPosts, useSavedPosts } from "../topics/saving.tsx";
import { words } from "../topics/texts.ts";

const isFolded = remembered("matches-folded");

interface NoteMatchesProps {
  node: VaultNode;
  circles: readonly CircleDocument[];
}

export function NoteMatches({ node, circles }: NoteMatchesProps) {
  return (
    <>
      {node.space === null &&
        circles.map((circle) => <NoteReplies key={circle.id} of={node.key} circle={circle} />)}
      <MatchingPosts node={node} circles={circles} />
    </>
  );
}

function MatchingPosts({ node, circles }: NoteMatchesProps) {
  const { key, label } = node;
  const concerns = (event: DaemonEvent) =>
    changesTopics(event) && (!event.type.startsWith("node.") || event.key === key);
  // The events of circles come from the personal space, also for a shared note.
  const { value } = useReading(
    referenceTo(node),
    (signal) => ask("GET /v1/nodes/{key}/matches", { ...located(node), signal }),
    concerns,
  );
  const origin = circles.find(({ id }) => id === value?.saved_from);
  if (origin !== undefined) {
    return <LaterPosts of={key} circle={origin} />;
  }
  const posts = value?.items.map(({ post }) => post) ?? [];
  const toggle = () => {
    isFolded.value = !isFolded.value;
  };
  return posts.length === 0 ? null : (
    <section class="note-matches" aria-label={words.othersWrote}>
      <h2>
        <FoldButton isOpen={!isFolded.value} onToggle={toggle}>
          {words.othersWrote} <small>{posts.length}</small>
        </FoldButton>
      </h2>
      {!isFolded.value && <Posts posts={posts} subject={label} namesCircle />}
    </section>
  );
}

function LaterPosts({ of: key, circle }: { of: string; circle: CircleDocument }) {
  const { id, name } = circle;
  const { value: map } = useAnswer("GET /v1/circles/{id}/map", { path: { id } }, changesTopics);
  const topics = map === null ? [] : [{ key: null, saved: map.saved }, ...map.topics];
  const parts = [
    ...topics.map(({ key, saved }) => ({ topic: key, saved })),
    ...useSavedPosts(circle).map((saved) => ({ post: saved.post, saved })),
  ];
  const part = parts.find(({ saved }) => saved?.key === key && saved.later_posts > 0);
  return part === undefined ? null : (
    <section class="note-matches" aria-label={words.newIn(name)}>
      <h2>{words.newIn(name)}</h2>
      <p class="faint">{words.editsStay}</p>
      <AddLaterPosts circle={id} {...part} />
    </section>
  );
}
