// Says that notes are posted before they are deleted or erased, and offers to withdraw the posts.

import { useState } from "preact/hooks";
import type { PostsByCircle } from "../actions/asking.ts";
import { ask } from "../api/client.ts";
import { shownText } from "../api/published_text.ts";
import { Question } from "../shell/dialogs.tsx";
import { tell } from "../shell/notice.tsx";
import { Option } from "./post_parts.tsx";
import { words } from "./texts.ts";

const MOST_NAMED = 5;

/** Returns the offer for a dialog, and a function that withdraws the posts if it is accepted. */
export function useWithdrawal(posts: PostsByCircle, startsAccepted = true) {
  const [isAccepted, setAccepted] = useState(startsAccepted);
  const count = posts.flatMap(({ ids }) => ids).length;
  const replies = posts.reduce((sum, each) => sum + each.replies, 0);
  const lost = replies > 0 ? ` ${words.repliesLost(replies)}` : "";
  const withdraw = async () => {
    for (const { circle: id, ids } of isAccepted ? posts : []) {
      await ask("POST /v1/circles/{id}/note-posts/withdraw", { path: { id }, body: { ids } });
    }
  };
  const offer = count > 0 && (
    <div class="posting-withdrawal">
      {posts.map(({ circle, circle_name, titles }) => (
        <p key={circle}>
          <span class="posting-posted">{words.postedTo(shownText(circle_name))}:</span>{" "}
          <bdi>{titles.slice(0, MOST_NAMED).join(" · ")}</bdi>
          {titles.length > MOST_NAMED && " …"}
        </p>
      ))}
      <div class="posting-options">
        <Option name={words.withdraw(count)} isOn={isAccepted} onChange={setAccepted}>
          {isAccepted ? `${words.withdrawnToo}${lost}` : words.staysPosted}
        </Option>
      </div>
    </div>
  );
  return { offer, withdraw };
}

/** Returns a function that withdraws posts, and the question that it asks before others' replies go. */
export function useWithdrawPosts(id: string, onDone: () => void) {
  const [asked, setAsked] = useState<{ ids: string[]; replies: number } | null>(null);
  const send = (ids: string[], dry_run: boolean) =>
    ask("POST /v1/circles/{id}/note-posts/withdraw", { path: { id }, body: { ids, dry_run } });
  const finish = async (ids: string[]) => {
    await send(ids, false);
    onDone();
    tell(words.withdrawn(ids.length));
  };
  const withdraw = async (ids: string[], asksAlways = false) => {
    const { replies } = await send(ids, true);
    return asksAlways || replies > 0 ? setAsked({ ids, replies }) : finish(ids);
  };
  const question = asked && (
    <Question
      title={words.withdrawQuestion(asked.ids.length)}
      means={[
        words.withdrawMeans,
        ...(asked.replies > 0 ? [words.repliesLost(asked.replies)] : []),
      ]}
      action={words.withdraw(asked.ids.length)}
      onYes={() => finish(asked.ids)}
      onClose={() => setAsked(null)}
    />
  );
  return { question, withdraw };
}
