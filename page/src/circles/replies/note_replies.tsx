// Beside a posted note: the replies to it and to its headings.

import type { CircleDocument } from "../../api/schema.ts";
import { useAnswer, useLast } from "../../api/use_answer.ts";
import { changesCircles } from "../../opinions/changes.ts";
import { Button } from "../../shell/pieces.tsx";
import { texts } from "../../texts/texts.ts";
import { useLimit } from "../topics/topic_list.tsx";
import { Replies } from "./replies.tsx";

const FIRST_SHOWN = 5;

export function NoteReplies({ of: note, circle }: { of: string; circle: CircleDocument }) {
  const [limit, showMore] = useLimit(FIRST_SHOWN);
  const given = { path: { id: circle.id }, query: { note, limit } };
  const list = useLast(useAnswer("GET /v1/circles/{id}/replies", given, changesCircles).value);
  const title = texts.replies.inCircle(circle.name);
  return list?.total ? (
    <section class="note-matches" aria-label={title}>
      <h2>{title}</h2>
      <Replies circle={circle} replies={list.items} />
      {list.next && <Button onClick={showMore}>{texts.circles.more}</Button>}
    </section>
  ) : null;
}
