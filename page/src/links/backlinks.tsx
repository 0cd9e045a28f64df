// The texts that name a thought, each with the sentence in which it does.

import { useState } from "preact/hooks";
import { changesEdges, useAnswer, useLast } from "../api/use_answer.ts";
import { Button, ThoughtLine } from "../shell/pieces.tsx";
import { laterTexts, texts } from "../texts/texts.ts";
import { linkTexts } from "./texts.ts";

const FIRST = 30;
const MOST = 1000; // the daemon answers no more

export function Backlinks({ of: key }: { of: string }) {
  const [limit, setLimit] = useState(FIRST);
  const asked = useAnswer("GET /v1/nodes/{key}/backlinks", { path: { key }, query: { limit } }, changesEdges(key));
  const { items = [], total = 0 } = useLast(asked.value) ?? {};
  if (total === 0) {
    return asked.value && <p class="faint">{laterTexts().panel.noBacklinks}</p>;
  }
  const hasMore = items.length < Math.min(total, MOST);
  return (
    <section class="links-back" aria-label={linkTexts.backlinks}>
      <div class="thought-heading">
        <h2 class="kind">{linkTexts.namedIn(total)}</h2>
      </div>
      <ul>
        {items.map(({ node, mention }) => (
          <li key={node.key}>
            <ThoughtLine node={node} at={mention ? `?${mention.written}` : ""}>
              {mention && (
                <small dir="auto">
                  {mention.before}
                  <mark>{mention.shown}</mark>
                  {mention.after}
                </small>
              )}
            </ThoughtLine>
          </li>
        ))}
      </ul>
      {hasMore && <Button onClick={() => setLimit(Math.min(MOST, 3 * limit))}>{texts.thought.moreLinks}</Button>}
    </section>
  );
}
