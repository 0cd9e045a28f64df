// The number of posts and replies that the person has not seen.

import type { CircleDocument } from "../api/schema.ts";
import { texts } from "../texts/texts.ts";

export function NewCount({ circles }: { circles: readonly CircleDocument[] }) {
  const count = circles.reduce(
    (sum, { new_posts = 0, new_replies = 0 }) => sum + new_posts + new_replies,
    0,
  );
  return count === 0 ? null : (
    <small class="new-badge" role="img" aria-label={texts.sidebar.newPosts(count)}>
      {count > 99 ? "99+" : count}
    </small>
  );
}
