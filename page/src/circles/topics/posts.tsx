// Posts with their authors and excerpts.

import { useEffect, useState } from "preact/hooks";
import { ask } from "../../api/client.ts";
import { shownText } from "../../api/published_text.ts";
import type { CirclePost } from "../../api/schema.ts";
import { PostText } from "../../previews/post_text.tsx";
import { addressTo } from "../../shell/route.ts";
import { addStyles } from "../../shell/styles.ts";
import { ago, texts } from "../../texts/texts.ts";
import { words } from "./texts.ts";
import styles from "./topics.css" with { type: "text" };

addStyles(styles);

interface PostOptions {
  /** The heading above the posts. A post with an excerpt does not repeat it. */
  subject?: string;
  namesCircle?: boolean;
  /** Whether a post says when it arrived, and that it is new. */
  isDated?: boolean;
}

type PostProps = PostOptions & { post: CirclePost };

/** They stand side by side where there is room. */
export function Posts({ posts, ...options }: PostOptions & { posts: readonly CirclePost[] }) {
  return (
    <ul class="posts">
      {posts.map((post) => (
        <Post key={`${post.circle} ${post.id}`} post={post} {...options} />
      ))}
    </ul>
  );
}

function Post({ post, subject = "", ...options }: PostProps) {
  const { id, circle, mine, title, excerpt, whole } = post;
  const [isRead, setRead] = useState(false);
  // It is marked only afterwards, or it would leave the list of new posts while it is read.
  useEffect(() => (isRead ? () => markAsSeen(post) : undefined), [isRead]);
  const loadWhole = () =>
    ask("GET /v1/circles/{id}/posts/{post}", { path: { id: circle, post: id } });
  const hasTitle = excerpt === "" || title.toLowerCase() !== subject.toLowerCase();
  return (
    <li class={mine ? "post is-own" : "post"}>
      <Byline post={post} {...options} linksToPost={!hasTitle} />
      {hasTitle && (
        <p class="post-title" dir="auto">
          <a href={addressOf(post)}>{shownText(title)}</a>
        </p>
      )}
      {excerpt === "" && !whole ? (
        <p class="post-bare">{words.titleOnly}</p>
      ) : (
        <PostText
          text={excerpt}
          loadWhole={whole ? loadWhole : undefined}
          onToggle={() => setRead(true)}
        />
      )}
    </li>
  );
}

export function Byline({
  post,
  namesCircle,
  isDated,
  linksToPost,
}: PostProps & { linksToPost?: boolean }) {
  const author = <bdi>{post.mine ? texts.circles.you : shownText(post.alias)}</bdi>;
  return (
    <p class="post-author">
      {linksToPost ? <a href={addressOf(post)}>{author}</a> : author}
      {namesCircle && (
        <a class="post-bare" href={addressTo("circles", post.circle)} dir="auto">
          {shownText(post.circle_name)}
        </a>
      )}
      {isDated && post.arrived && <span class="post-bare">{ago(post.arrived)}</span>}
      {isDated && post.new ? (
        <small class="new-badge">{post.updated ? words.isUpdated : words.isNew}</small>
      ) : (
        post.updated && <span class="post-bare">{words.isUpdated}</span>
      )}
      {post.replies > 0 && <a href={addressOf(post)}>{texts.replies.count(post.replies)}</a>}
    </p>
  );
}

function addressOf({ key }: CirclePost): string {
  return addressTo("post", key);
}

export function markAsSeen(post: CirclePost): void {
  if (post.new) {
    const given = { path: { id: post.circle }, body: { ids: [post.id] } };
    ask("POST /v1/circles/{id}/posts/seen", given).catch(() => undefined); // it stays new
  }
}
