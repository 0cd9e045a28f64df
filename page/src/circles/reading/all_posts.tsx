// All posts of a circle: with their texts and the latest arrival first, or with their votes.

import { useState } from "preact/hooks";
import { type Answer, ask } from "../../api/client.ts";
import type { CircleDocument } from "../../api/schema.ts";
import { useLast, useReading } from "../../api/use_answer.ts";
import { changesCircles } from "../../opinions/changes.ts";
import { Everything, MOST_WORDS } from "../../opinions/everything.tsx";
import { canModerate } from "../../opinions/question.tsx";
import { words as opinions } from "../../opinions/words.ts";
import { PRIVATE } from "../../shell/field.tsx";
import { tell } from "../../shell/notice.tsx";
import { Button, ErrorLine } from "../../shell/pieces.tsx";
import { addressTo, goInstead } from "../../shell/route.ts";
import { texts } from "../../texts/texts.ts";
import { Posts } from "../topics/posts.tsx";
import { words } from "../topics/texts.ts";
import { MarkAllAsSeen } from "./new_posts.tsx";

const PAGE = 30;
const VOTES = "votes";
const TEXTS = "texts";

interface AllPostsProps {
  circle: CircleDocument;
  /** `VOTES`, `TEXTS`, or the author whose texts are listed. */
  view?: string | undefined;
}

export function AllPosts({ circle, view: named }: AllPostsProps) {
  const view = named ?? (circle.question || circle.has_guests ? VOTES : TEXTS);
  return view === VOTES ? (
    <>
      <p class="post-ways soft">
        <a href={addressTo("circles", circle.id, "all", TEXTS)}>{words.read}</a>
      </p>
      <Everything circle={circle} />
    </>
  ) : (
    <PostList circle={circle} author={view === TEXTS ? null : view} />
  );
}

function PostList({ circle, author }: { circle: CircleDocument; author: string | null }) {
  const { id } = circle;
  const [q, setWords] = useState("");
  const [pages, setPages] = useState(1);
  // An arrival shifts all pages, so they are read again together.
  const read = async (signal: AbortSignal) => {
    let list: Answer<"GET /v1/circles/{id}/posts"> | undefined;
    const items = [];
    do {
      const cursor: string | null = list?.next ?? null;
      const query = { q, author, limit: PAGE, cursor };
      list = await ask("GET /v1/circles/{id}/posts", { path: { id }, query, signal });
      items.push(...list.items);
    } while (list.next !== null && items.length < pages * PAGE);
    return { ...list, items };
  };
  const { value, problem, refresh } = useReading(`${author} ${pages} ${q}`, read, changesCircles);
  const list = useLast(value);
  const member = list?.members.find((each) => each.author === author && !each.mine);
  const saveAll = async (person: string) => {
    const done = await ask("POST /v1/circles/{id}/members/{person}/notes", {
      path: { id, person },
    });
    tell(words.savedAll(done.added, done.updated));
  };
  return (
    <section class="post-list" aria-label={words.allPostsIn(circle.name)}>
      <div class="opinion-search" onInput={() => setPages(1)}>
        <input
          {...PRIVATE}
          type="search"
          value={q}
          maxLength={MOST_WORDS}
          aria-label={opinions.search}
          placeholder={opinions.search}
          onInput={(event) => setWords(event.currentTarget.value)}
        />
        <select
          aria-label={words.member}
          value={author ?? TEXTS}
          onInput={(event) => goInstead(null, "circles", id, "all", event.currentTarget.value)}
        >
          <option value={TEXTS}>{words.allMembers}</option>
          {list?.members.map((member) => (
            <option key={member.author} value={member.author}>
              {`${member.mine ? texts.circles.you : member.alias} (${member.posts})`}
            </option>
          ))}
        </select>
      </div>
      <p class="post-ways soft">
        {list && Boolean(circle.new_posts) && author === null && q === "" && (
          <MarkAllAsSeen circle={id} list={list} />
        )}
        {member && (
          <Button onClick={() => saveAll(member.author)}>{words.saveAll(member.posts)}</Button>
        )}
        <a href={addressTo("circles", id, "all", VOTES)}>
          {canModerate(circle) ? words.voteOrHide : words.voteOnPosts}
        </a>
      </p>
      <ErrorLine problem={problem} onRetry={refresh} />
      {list?.total === 0 && <p class="faint">{q ? opinions.nothingFound : opinions.nothingTold}</p>}
      <Posts posts={list?.items ?? []} isDated />
      {list?.next && <Button onClick={() => setPages(pages + 1)}>{texts.circles.more}</Button>}
    </section>
  );
}
