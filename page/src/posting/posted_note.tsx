// Marks a note that is posted, and shows what members have of it.

import { useRef, useState } from "preact/hooks";
import { askToPost, type PostRequest } from "../actions/asking.ts";
import type { DaemonEvent } from "../api/event_stream.ts";
import type { CircleDocument, NotePostDocument } from "../api/schema.ts";
import { changesNodes, useAnswer } from "../api/use_answer.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { Button } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { Changes, PostedText, Relatives } from "./post_parts.tsx";
import { words } from "./texts.ts";
import { useWithdrawPosts } from "./withdrawal.tsx";

interface OfNote {
  /** The key of the note. */
  of: string;
  circle: CircleDocument;
}

export function PostedMark({ of, circle }: OfNote) {
  const [isOpen, setOpen] = useState(false);
  const isPosted = useRef(false);
  const concerns = (event: DaemonEvent) =>
    event.type === "circle.changed" || (isPosted.current && changesNodes(of)(event));
  const given = { path: { id: circle.id }, query: { key: of } };
  const posts = useAnswer("GET /v1/circles/{id}/note-posts", given, concerns).value?.items ?? [];
  isPosted.current = posts.length > 0;
  if (posts.length === 0) {
    return null;
  }
  const isWhole = posts.some(({ heading }) => heading === null);
  return (
    <div class="posting-mark">
      <Button kind="text" onClick={() => setOpen(true)}>
        <span class="posting-posted">
          {isWhole ? words.postedTo(circle.name) : words.headingsIn(posts.length, circle.name)}
        </span>{" "}
        {posts.some(({ state }) => state !== "posted") && (
          <span class="posting-changed">{words.changed}</span>
        )}
      </Button>
      {isOpen && (
        <PostedNote of={of} circle={circle} posts={posts} onClose={() => setOpen(false)} />
      )}
    </div>
  );
}

interface PostedNoteProps extends OfNote {
  /** Those of the note and its headings. */
  posts: readonly NotePostDocument[];
  onClose: () => void;
}

export function PostedNote({ of, circle, posts, onClose }: PostedNoteProps) {
  const isChanged = posts.some(({ state }) => state === "changed");
  const headings = posts.every(({ heading }) => heading !== null);
  const extent = posts.some(({ whole }) => whole) ? "whole" : "beginning";
  const preview = (request: PostRequest) => {
    onClose();
    askToPost({ ...request, circle: circle.id });
  };
  const { question, withdraw } = useWithdrawPosts(circle.id, onClose);
  return (
    <Dialog title={words.postedTo(circle.name)} onClose={onClose}>
      <p class="faint">{words.membersHave}</p>
      <ul>
        {posts.map((post) => (
          <li key={post.id} class="posting-own">
            <bdi class="posting-title">{post.title}</bdi>
            <PostedText circle={circle.id} post={post} />
            <Relatives parent={post.parent} links={post.links} />
            <p class="posting-about">
              <Changes changes={post.changes} />
              {post.state === "gone" && <span class="posting-changed">{words.headingGone}</span>}
            </p>
          </li>
        ))}
      </ul>
      <div class="dialog-ways">
        <Button onClick={onClose}>{texts.common.close}</Button>
        <Button onClick={() => withdraw(posts.map(({ id }) => id))}>
          {posts.length === 1 ? texts.circles.takeBack : words.withdraw(posts.length)}
        </Button>
        <Button onClick={() => preview({ notes: { keys: [of], headings }, extent })}>
          {posts.some(({ excerpt }) => excerpt !== null) ? words.editExcerpt : words.addExcerpt}
        </Button>
        {isChanged && (
          <Button kind="others" onClick={() => preview({ notes: { keys: [of], changed: true } })}>
            {words.updateOne}
          </Button>
        )}
      </div>
      {question}
    </Dialog>
  );
}
