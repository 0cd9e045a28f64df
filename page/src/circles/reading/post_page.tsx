// The screen of one post. Its address names no circle, and is the same for all members.

import { useEffect } from "preact/hooks";
import { ask, Problem } from "../../api/client.ts";
import { shownText } from "../../api/published_text.ts";
import type { CircleDocument, WholePostDocument } from "../../api/schema.ts";
import { useReading } from "../../api/use_answer.ts";
import { changesCircles } from "../../opinions/changes.ts";
import { PostMarkdown } from "../../previews/post_text.tsx";
import { ErrorLine, Headline } from "../../shell/pieces.tsx";
import { addressTo, type ScreenProps } from "../../shell/route.ts";
import { PostReplies } from "../replies/post_replies.tsx";
import { Byline, markAsSeen } from "../topics/posts.tsx";
import { SaveAsNote, useSavedPosts } from "../topics/saving.tsx";
import { words } from "../topics/texts.ts";

export function PostPage({ names: [id = ""] }: ScreenProps) {
  const asked = useReading(id, (signal) => findPost(id, signal), changesCircles);
  if (asked.value === false) {
    return <Headline more={words.noPostMore}>{words.noPost}</Headline>;
  }
  return asked.value === null ? (
    <ErrorLine problem={asked.problem} onRetry={asked.refresh} />
  ) : (
    <WholePost key={id} {...asked.value} />
  );
}

function WholePost({ circle, post }: { circle: CircleDocument; post: WholePostDocument }) {
  useEffect(() => markAsSeen(post), [post]);
  const saved = useSavedPosts(circle).find((each) => each.post === post.key);
  return (
    <article class="post-page">
      <p>
        <a class="faint" href={addressTo("circles", post.circle, "all")}>
          {words.allPostsIn(shownText(post.circle_name))}
        </a>
      </p>
      <Headline>{shownText(post.title)}</Headline>
      <div class="post-ways">
        <Byline post={{ ...post, new: false, replies: 0 }} isDated />
        {!post.mine && (
          <span class="topic-own">
            <SaveAsNote circle={circle.id} post={post.id} saved={saved ?? null} />
          </span>
        )}
      </div>
      <PostMarkdown text={post.text ?? post.excerpt} links={post.links} isPage />
      {post.text === null && (
        <p class="faint">{post.excerpt === "" ? words.titleOnly : words.excerptOnly}</p>
      )}
      <PostReplies circle={circle} post={post} />
    </article>
  );
}

/** Returns false if none of the person's circles has the post. */
async function findPost(post: string, signal: AbortSignal) {
  for (const circle of (await ask("GET /v1/circles", { signal })).items) {
    try {
      const given = { path: { id: circle.id, post }, signal };
      return post !== "" && { circle, post: await ask("GET /v1/circles/{id}/posts/{post}", given) };
    } catch (error) {
      if (!(error instanceof Problem && error.status === 404)) {
        throw error;
      }
    }
  }
  return false;
}
