// The unseen replies to posts that the person wrote or replied to.

import type { CircleDocument } from "../../api/schema.ts";
import { useAnswer, useLast } from "../../api/use_answer.ts";
import { changesCircles } from "../../opinions/changes.ts";
import { Button, ErrorLine } from "../../shell/pieces.tsx";
import { texts } from "../../texts/texts.ts";
import { useLimit } from "../topics/topic_list.tsx";
import { markRepliesAsSeen, Replies } from "./replies.tsx";

const FIRST_SHOWN = 5;
const words = texts.replies;

export function NewReplies({ circle }: { circle: CircleDocument }) {
  const [limit, showMore] = useLimit(FIRST_SHOWN);
  const given = { path: { id: circle.id }, query: { new: true, limit } };
  const { value, problem } = useAnswer("GET /v1/circles/{id}/replies", given, changesCircles);
  const list = useLast(value);
  if (list === null || list.total === 0) {
    return <ErrorLine problem={problem} />;
  }
  return (
    <section class="topic-section" aria-label={words.unseen}>
      <h2 class="kind kind-others">{`${words.unseen} (${list.total})`}</h2>
      <Replies circle={circle} replies={list.items} />
      {list.next && <Button onClick={showMore}>{texts.circles.more}</Button>}
      <Button onClick={() => markRepliesAsSeen(circle.id, list.items)}>{words.markSeen}</Button>
    </section>
  );
}
