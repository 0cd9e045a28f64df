// The screen of one post. Its address names no circle, and is the same for all members.

import { useEffect } from "preact/hooks";
import { ask, Problem } from "../../api/client.ts";
import { shownText } from "../../api/published_text.ts";
import { useReading } from "../../api/use_answer.ts";
import { changesCircles } from "../../opinions/changes.ts";
import { PostMarkdown } from "../../posting/post_text.tsx";
import { Button, ErrorLine, Headline } from "../../shell/pieces.tsx";
import { addressTo, goIn, type ScreenProps } from "../../shell/route.ts";
import { Byline, markAsSeen } from "../topics/posts.tsx";
import { words } from "../topics/texts.ts";

export function PostPage({ names: [id = ""] }: ScreenProps) {
  const asked = useReading(id, (signal) => findPost(id, signal), changesCircles);
  const post = asked.value;
  useEffect(() => {
    if (post) {
      markAsSeen(post);
    }
  }, [post]);
  if (post === false) {
    return <Headline more={words.noPostMore}>{words.noPost}</Headline>;
  }
  if (post === null) {
    return <ErrorLine problem={asked.problem} onRetry={asked.refresh} />;
  }
  const save = async () => {
    const path = { id: post.circle, post: id };
    goIn(null, "thought", (await ask("POST /v1/circles/{id}/posts/{post}/note", { path })).key);
  };
  return (
    <article key={id} class="post-page">
      <p>
        <a class="faint" href={addressTo("circles", post.circle, "all")}>
          {words.allPostsIn(shownText(post.circle_name))}
        </a>
      </p>
      <Headline>{shownText(post.title)}</Headline>
      <div class="post-ways">
        <Byline post={{ ...post, new: false }} isDated />
        {!post.mine && <Button onClick={save}>{words.save}</Button>}
      </div>
      <PostMarkdown text={post.text ?? post.excerpt} links={post.links} isPage />
      {post.text === null && (
        <p class="faint">{post.excerpt === "" ? words.titleOnly : words.excerptOnly}</p>
      )}
    </article>
  );
}

/** Returns false if none of the person's circles has the post. */
async function findPost(post: string, signal: AbortSignal) {
  for (const { id } of (await ask("GET /v1/circles", { signal })).items) {
    try {
      return (
        post !== "" &&
        (await ask("GET /v1/circles/{id}/posts/{post}", { path: { id, post }, signal }))
      );
    } catch (error) {
      if (!(error instanceof Problem && error.status === 404)) {
        throw error;
      }
    }
  }
  return false;
}
