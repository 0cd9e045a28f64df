// The posts that the person has not seen, those that match a note first.

import { type Answer, ask } from "../../api/client.ts";
import { useAnswer, useLast } from "../../api/use_answer.ts";
import { Button, ErrorLine } from "../../shell/pieces.tsx";
import { texts } from "../../texts/texts.ts";
import { changesTopics } from "../topics/changes.ts";
import { Posts } from "../topics/posts.tsx";
import { words } from "../topics/texts.ts";
import { useLimit } from "../topics/topic_list.tsx";

const FIRST_SHOWN = 3;

export function NewPosts({ circle: id }: { circle: string }) {
  const [limit, showMore] = useLimit(FIRST_SHOWN);
  const given = { path: { id }, query: { new: true, matches_first: true, limit } };
  const { value, problem } = useAnswer("GET /v1/circles/{id}/posts", given, changesTopics);
  const list = useLast(value);
  if (list === null || list.total === 0) {
    return <ErrorLine problem={problem} />;
  }
  const body = { ids: list.items.map((post) => post.id) };
  return (
    <section class="topic-section new-posts" aria-label={words.unseen.title}>
      <h2 class="kind kind-others">{`${words.unseen.title} (${list.total})`}</h2>
      <p class="faint">{words.unseen.about}</p>
      <Posts posts={list.items} isDated />
      <p class="post-ways">
        {list.next && (
          <>
            <Button onClick={showMore}>{texts.circles.more}</Button>
            <Button onClick={() => ask("POST /v1/circles/{id}/posts/seen", { path: { id }, body })}>
              {words.markThese(list.items.length)}
            </Button>
          </>
        )}
        <MarkAllAsSeen circle={id} list={list} />
      </p>
    </section>
  );
}

interface MarkAllProps {
  circle: string;
  /** Posts that arrive after this list stay new. */
  list: Answer<"GET /v1/circles/{id}/posts">;
}

export function MarkAllAsSeen({ circle: id, list }: MarkAllProps) {
  const given = { path: { id }, body: { up_to: list.mark } };
  return (
    <Button onClick={() => ask("POST /v1/circles/{id}/posts/seen", given)}>{words.markAll}</Button>
  );
}
