// The posts of other members among the results of a search.

import { ask } from "../../api/client.ts";
import { useFinding } from "../../shell/finding.ts";
import { Posts } from "../topics/posts.tsx";
import { words } from "../topics/texts.ts";

const LONGEST_QUERY = 1000; // characters, as the daemon takes them
const LIMITS = { few: 4, all: 30 };

export function FoundPosts({ text, isAll }: { text: string; isAll: boolean }) {
  const limit = isAll ? LIMITS.all : LIMITS.few;
  const find = async (typed: string, signal: AbortSignal) => {
    const query = { q: [...typed].slice(0, LONGEST_QUERY).join(""), limit };
    return (await ask("GET /v1/search/posts", { space: null, query, signal })).items;
  };
  const posts = useFinding(text, find, `${limit}`) ?? [];
  return posts.length === 0 ? null : (
    <section class="found-posts" aria-label={words.found}>
      <h2 class="kind kind-others">{words.found}</h2>
      <Posts posts={posts} namesCircle />
    </section>
  );
}
