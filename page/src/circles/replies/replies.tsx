// A list of replies, with the buttons of their authors and of admins.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { ask } from "../../api/client.ts";
import { shownText } from "../../api/published_text.ts";
import type { CircleDocument, ReplyDocument } from "../../api/schema.ts";
import { moderation } from "../../opinions/moderation_texts.ts";
import { canModerate } from "../../opinions/question.tsx";
import { PostMarkdown } from "../../previews/post_text.tsx";
import { Question } from "../../shell/dialogs.tsx";
import { useDraft } from "../../shell/drafts.ts";
import { Button } from "../../shell/pieces.tsx";
import { addressTo } from "../../shell/route.ts";
import { addStyles } from "../../shell/styles.ts";
import { ago, texts } from "../../texts/texts.ts";
import styles from "./replies.css" with { type: "text" };
import { ReplyForm } from "./reply_form.tsx";

addStyles(styles);

const words = texts.replies;
const NO_LINKS = {};

interface ReplyOptions {
  circle: CircleDocument;
  /** Below their post, replies can be changed. Without this, each links to its post instead. */
  onChange?: () => void;
}

type ReplyProps = ReplyOptions & { reply: ReplyDocument };

export function Replies({ replies, ...options }: ReplyOptions & { replies: ReplyDocument[] }) {
  return (
    <ul class="replies">
      {replies.map((reply) => (
        <Reply key={reply.key} reply={reply} {...options} />
      ))}
    </ul>
  );
}

export function markRepliesAsSeen(id: string, replies: readonly ReplyDocument[]) {
  const body = { ids: replies.map((each) => each.id) };
  return ask("POST /v1/circles/{id}/posts/seen", { path: { id }, body });
}

function Reply({ circle, reply, onChange }: ReplyProps) {
  const remarks = [
    ago(reply.written),
    reply.edited && words.edited,
    reply.before_update && words.beforeUpdate,
    reply.hidden && words.isHidden,
  ];
  return (
    <li class={reply.mine ? "post reply is-own" : "post reply"}>
      <p class="post-author">
        <bdi>{reply.mine ? texts.circles.you : shownText(reply.alias)}</bdi>
        <span class="post-bare">{remarks.filter(Boolean).join(" · ")}</span>
        {!onChange && reply.new && <small class="new-badge">{texts.topics.isNew}</small>}
      </p>
      {!onChange && (
        <p class="post-title" dir="auto">
          <a href={addressTo("post", reply.post)}>{shownText(reply.post_title)}</a>
        </p>
      )}
      <PostMarkdown text={reply.text} links={NO_LINKS} />
      {onChange && circle.state === "active" && (
        <ReplyActions circle={circle} reply={reply} onChange={onChange} />
      )}
    </li>
  );
}

function ReplyActions({ circle, reply, onChange }: Required<ReplyProps>) {
  const [edited, setEdited] = useDraft(`edit of ${reply.key}`);
  const [isWithdrawing, setWithdrawing] = useState(false);
  const field = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => field.current?.focus(), [edited === null]);
  const path = { id: circle.id, reply: reply.key };
  if (edited !== null) {
    const save = async () => {
      await ask("PUT /v1/circles/{id}/replies/{reply}", { path, body: { text: edited } });
      setEdited(null);
      onChange();
    };
    return (
      <ReplyForm
        name={words.editing}
        text={edited}
        action={words.save}
        field={field}
        onText={setEdited}
        onSend={save}
      >
        <Button onClick={() => setEdited(null)}>{texts.common.cancel}</Button>
      </ReplyForm>
    );
  }
  const body = { hidden: !reply.hidden };
  const hide = () =>
    ask("PUT /v1/circles/{id}/replies/{reply}/hidden", { path, body }).then(onChange);
  return (
    <div class="reply-ways">
      {reply.mine && (
        <>
          <Button kind="text" onClick={() => setEdited(reply.text)}>
            {words.edit}
          </Button>
          <Button kind="text" onClick={() => setWithdrawing(true)}>
            {words.withdraw}
          </Button>
        </>
      )}
      {canModerate(circle) && (!reply.mine || reply.hidden) && (
        <Button kind="text" onClick={hide}>
          {reply.hidden ? moderation.show : moderation.hide}
        </Button>
      )}
      {isWithdrawing && (
        <Question
          title={words.withdrawThis}
          means={[words.withdrawMeans]}
          action={words.withdraw}
          kind="others"
          onYes={() => ask("DELETE /v1/circles/{id}/replies/{reply}", { path }).then(onChange)}
          onClose={() => setWithdrawing(false)}
        />
      )}
    </div>
  );
}
