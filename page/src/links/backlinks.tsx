// The texts that name a thought, each with the sentence in which it does.

import { useState } from "preact/hooks";
import { changesEdges, useAnswer, useLast } from "../api/use_answer.ts";
import { FoldButton } from "../shell/fold.tsx";
import { Button, ThoughtLine } from "../shell/pieces.tsx";
import { remembered } from "../shell/remembered.ts";
import { texts } from "../texts/texts.ts";
import { linkTexts } from "./texts.ts";

const FIRST = 5;
const MORE = 30;
const MOST = 1000; // the daemon answers no more

const isFolded = remembered("backlinks-folded");

export function Backlinks({ of: key }: { of: string }) {
  const [limit, setLimit] = useState(FIRST);
  const asked = useAnswer("GET /v1/nodes/{key}/backlinks", { path: { key }, query: { limit } }, changesEdges(key));
  const { items = [], total = 0 } = useLast(asked.value) ?? {};
  if (total === 0) {
    return null;
  }
  const hasMore = items.length < Math.min(total, MOST);
  const isOpen = limit > FIRST;
  return (
    <section class="links-back" aria-label={linkTexts.backlinks}>
      <div class="thought-heading">
        <h2 class="kind">
          <FoldButton isOpen={!isFolded.value} onToggle={() => (isFolded.value = !isFolded.value)}>
            {linkTexts.namedIn(total)}
          </FoldButton>
        </h2>
        {total > FIRST && !isFolded.value && (
          <Button onClick={() => setLimit(isOpen ? FIRST : MORE)}>
            {isOpen ? linkTexts.fewer : total > MORE ? texts.thought.moreLinks : texts.thought.allLinks(total)}
          </Button>
        )}
      </div>
      <ul hidden={isFolded.value}>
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
      {isOpen && hasMore && !isFolded.value && <Button onClick={() => setLimit(Math.min(MOST, 3 * limit))}>{texts.thought.moreLinks}</Button>}
    </section>
  );
}
