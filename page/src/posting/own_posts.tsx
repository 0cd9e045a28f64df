// Lists a person's posts in a circle, which are updated or withdrawn together.

import { useState } from "preact/hooks";
import { askToPost } from "../actions/asking.ts";
import type { CircleDocument, ContributionDocument, NotePostDocument } from "../api/schema.ts";
import { moderation } from "../opinions/moderation_texts.ts";
import { Button } from "../shell/pieces.tsx";
import { addressIn, addressTo } from "../shell/route.ts";
import { ago, texts } from "../texts/texts.ts";
import { hasWords } from "./choices.ts";
import { Changes, Filter, PostedText, Relatives } from "./post_parts.tsx";
import { words } from "./texts.ts";
import { useWithdrawPosts } from "./withdrawal.tsx";

const FIRST_SHOWN = 50;

interface OwnPostsProps {
  circle: CircleDocument;
  posts: readonly NotePostDocument[];
  /** The number of new notes in posted folders. */
  newNotes: number;
  /** The same posts with their topics, by id. */
  placed: ReadonlyMap<string, ContributionDocument>;
  onChange: () => void;
}

export function OwnPosts({ circle, posts, newNotes, placed, onChange }: OwnPostsProps) {
  const [limit, setLimit] = useState(FIRST_SHOWN);
  const [typed, setTyped] = useState("");
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set());
  const { question, withdraw } = useWithdrawPosts(circle.id, onChange);
  const isActive = circle.state === "active";
  const found = posts
    .filter((post) => hasWords(typed, post.title, post.key, post.excerpt))
    .sort((a, b) => Number(a.state === "posted") - Number(b.state === "posted"));
  const chosen = found.map(({ id }) => id).filter((id) => selected.has(id));
  const changed = posts.filter(({ state }) => state === "changed").length;
  const select = (id: string, isOn: boolean) =>
    setSelected(new Set(isOn ? [...selected, id] : [...selected].filter((each) => each !== id)));
  const isAll = chosen.length > 0 && chosen.length === found.length;
  return (
    <>
      {isActive && changed + newNotes > 0 && (
        <p class="posting-tools">
          <span class="posting-changed">
            {changed > 0 && words.someChanged(changed)} {newNotes > 0 && words.someNew(newNotes)}
          </span>
          <Button
            kind="others"
            onClick={() =>
              askToPost({ circle: circle.id, notes: { changed: true, with_new: true } })
            }
          >
            {words.updateOne}
          </Button>
        </p>
      )}
      {(posts.length > 1 || typed !== "") && (
        <div class="posting-tools">
          <Filter value={typed} onText={setTyped} />
          {isActive && (
            <>
              <Button
                kind="text"
                onClick={() => setSelected(new Set(isAll ? [] : found.map(({ id }) => id)))}
              >
                {isAll ? words.tickNone : words.tickAll}
              </Button>
              <Button disabled={chosen.length === 0} onClick={() => withdraw(chosen, true)}>
                {words.withdrawTicked(chosen.length)}
              </Button>
            </>
          )}
        </div>
      )}
      <ul class="posting-list">
        {found.slice(0, limit).map((post) => (
          <li key={post.id} class="posting-row">
            <label>
              <input
                type="checkbox"
                checked={selected.has(post.id)}
                disabled={!isActive}
                onChange={({ currentTarget }) => select(post.id, currentTarget.checked)}
              />
              <bdi>{post.title}</bdi>
            </label>
            <PostedText circle={circle.id} post={post} />
            <Relatives parent={post.parent} links={post.links} />
            <p class="posting-about">
              <Standing circle={circle} post={post} placed={placed.get(post.id)} />
              {isActive && (
                <Button kind="text" onClick={() => withdraw([post.id])}>
                  {texts.circles.takeBack}
                </Button>
              )}
            </p>
          </li>
        ))}
      </ul>
      {found.length > limit && (
        <Button onClick={() => setLimit(4 * limit)}>{texts.circles.more}</Button>
      )}
      {question}
    </>
  );
}

interface StandingProps {
  circle: CircleDocument;
  post: NotePostDocument;
  placed: ContributionDocument | undefined;
}

function Standing({ circle, post, placed }: StandingProps) {
  const { key, heading } = post;
  return (
    <>
      <span>{texts.circles.since(ago(post.since))}</span>
      <Changes changes={post.changes} />
      {post.state === "gone" && (
        <span class="posting-changed">{key === null ? words.noteGone : words.headingGone}</span>
      )}
      {post.hidden && <strong class="opinion-divided">{moderation.ownHidden}</strong>}
      {placed?.consensus && (
        <a class="posting-posted" href={addressTo("circles", circle.id, placed.consensus)}>
          {texts.circles.resonates} {placed.label !== post.title && <bdi>{placed.label}</bdi>}
        </a>
      )}
      {key !== null && (
        <a href={addressIn(null, "thought", key, ...(heading === null ? [] : [`#${heading}`]))}>
          {words.openNote}
        </a>
      )}
    </>
  );
}
