// Says that notes are posted before they are deleted or erased, and offers to withdraw the posts.

import { useState } from "preact/hooks";
import type { PostsByCircle } from "../actions/asking.ts";
import { ask } from "../api/client.ts";
import { shownText } from "../api/published_text.ts";
import { Option } from "./post_parts.tsx";
import { words } from "./texts.ts";

const MOST_NAMED = 5;

/** Returns the offer for a dialog, and a function that withdraws the posts if it is accepted. */
export function useWithdrawal(posts: PostsByCircle, startsAccepted = true) {
  const [isAccepted, setAccepted] = useState(startsAccepted);
  const count = posts.flatMap(({ ids }) => ids).length;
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
          {isAccepted ? words.withdrawnToo : words.staysPosted}
        </Option>
      </div>
    </div>
  );
  return { offer, withdraw };
}
