// The replies below a post, and the field for a new one.

import { useEffect, useRef } from "preact/hooks";
import { ask } from "../../api/client.ts";
import type { CircleDocument, WholePostDocument } from "../../api/schema.ts";
import { useAnswer, useLast } from "../../api/use_answer.ts";
import { changesCircles } from "../../opinions/changes.ts";
import { useDraft } from "../../shell/drafts.ts";
import { tell } from "../../shell/notice.tsx";
import { Button, ErrorLine } from "../../shell/pieces.tsx";
import { texts } from "../../texts/texts.ts";
import { useLimit } from "../topics/topic_list.tsx";
import { markRepliesAsSeen, Replies } from "./replies.tsx";
import { ReplyForm } from "./reply_form.tsx";
import { selectedText } from "./selected_text.ts";

const FIRST_SHOWN = 50;
const words = texts.replies;

interface PostRepliesProps {
  circle: CircleDocument;
  post: WholePostDocument;
}

export function PostReplies({ circle, post }: PostRepliesProps) {
  const [limit, showMore] = useLimit(FIRST_SHOWN);
  const given = { path: { id: circle.id }, query: { post: post.key, limit } };
  const { value, problem, refresh } = useAnswer(
    "GET /v1/circles/{id}/replies",
    given,
    changesCircles,
  );
  const list = useLast(value);
  useEffect(() => {
    if (list?.items.some((each) => each.new)) {
      markRepliesAsSeen(circle.id, list.items).catch(() => undefined); // they stay new
    }
  }, [list]);
  return (
    <section class="post-replies" aria-label={words.title}>
      <h2 class="kind kind-others">{words.title}</h2>
      <ErrorLine problem={problem} onRetry={refresh} />
      {list && <Replies circle={circle} replies={list.items} onChange={refresh} />}
      {list?.next && <Button onClick={showMore}>{texts.circles.more}</Button>}
      {circle.state === "active" && <NewReply post={post} onSent={refresh} />}
    </section>
  );
}

function NewReply({ post, onSent }: { post: WholePostDocument; onSent: () => void }) {
  const field = useRef<HTMLTextAreaElement>(null);
  const selected = useLastSelection();
  const [draft, setText] = useDraft(`reply to ${post.key}`);
  const text = draft ?? "";
  const quote = () => {
    if (selected.current === "") {
      tell(words.selectFirst);
      return;
    }
    setText(`${text.trimEnd()}\n\n> ${selected.current.replace(/\s+/g, " ")}\n\n`.trimStart());
    selected.current = "";
    field.current?.focus();
  };
  const send = async () => {
    const path = { id: post.circle, post: post.key };
    await ask("POST /v1/circles/{id}/posts/{post}/replies", { path, body: { text } });
    setText("");
    onSent();
  };
  return (
    <>
      <ReplyForm
        name={words.yours}
        text={text}
        action={words.send}
        field={field}
        onText={setText}
        onSend={send}
      >
        <Button onClick={quote}>{words.quote}</Button>
      </ReplyForm>
      <p class="faint">{words.readers}</p>
    </>
  );
}

/** A tap on a button ends the selection before the button acts, so the last one is kept. */
function useLastSelection() {
  const last = useRef("");
  useEffect(() => {
    const note = () => {
      if (!document.activeElement?.matches("input, textarea")) {
        last.current = selectedText().trim() || last.current;
      }
    };
    document.addEventListener("selectionchange", note);
    return () => document.removeEventListener("selectionchange", note);
  }, []);
  return last;
}
