// The texts that name a thought, each with the sentence in which it does.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { Backlink, SpaceBacklinks } from "../api/schema.ts";
import type { NodeRef, SpaceId } from "../api/space.ts";
import { changesEdges, useLast, useReading } from "../api/use_answer.ts";
import { Button, ErrorLine, ThoughtLine } from "../shell/pieces.tsx";
import { idOf, spaces } from "../api/spaces.ts";
import { nameOfSpace } from "../shell/space_names.ts";
import { texts } from "../texts/texts.ts";
import { linkTexts } from "./texts.ts";

const FIRST = 30;
const MOST = 1000; // the daemon answers no more

export function Backlinks({ of: { space, key } }: { of: NodeRef }) {
  const [limit, setLimit] = useState(FIRST);
  const asked = useReading(
    `${limit} ${key}`,
    (signal) => ask("GET /v1/nodes/{key}/backlinks", { space, path: { key }, query: { limit }, signal }),
    (event) => ((event.space ?? null) === space ? changesEdges(key)(event) : event.type.startsWith("edge.")),
  );
  const { items = [], total: own = 0, elsewhere = [] } = useLast(asked.value) ?? {};
  const total = elsewhere.reduce((sum, each) => sum + each.total, own);
  if (total === 0) {
    return asked.value ? <p class="faint">{texts.panel.noBacklinks}</p> : <ErrorLine problem={asked.problem} />;
  }
  const hasMore = [{ items, total: own }, ...elsewhere].some((each) => each.items.length < Math.min(each.total, MOST));
  return (
    <section class="links-back" aria-label={linkTexts.backlinks}>
      <div class="thought-heading">
        <h2 class="kind">{linkTexts.namedIn(total)}</h2>
      </div>
      <Lines space={space} items={items} />
      {elsewhere.map((each) => (
        <OfSpace key={each.space} {...each} />
      ))}
      {hasMore && <Button onClick={() => setLimit(Math.min(MOST, 3 * limit))}>{texts.thought.moreLinks}</Button>}
    </section>
  );
}

/** The backlinks from another space of the vault. */
function OfSpace({ space: id, items }: SpaceBacklinks) {
  const space = spaces.value?.find((each) => each.id === id);
  return space === undefined ? null : (
    <>
      <h3 class={space.personal ? "kind" : "kind kind-others"}>{nameOfSpace(space)}</h3>
      <Lines space={idOf(space)} items={items} />
    </>
  );
}

function Lines({ space, items }: { space: SpaceId; items: readonly Backlink[] }) {
  return (
    <ul>
      {items.map(({ node, mention }) => (
        <li key={node.key}>
          <ThoughtLine space={space} node={node} at={mention ? `?${mention.written}` : ""}>
            <Sentence mention={mention} />
          </ThoughtLine>
        </li>
      ))}
    </ul>
  );
}

function Sentence({ mention }: Pick<Backlink, "mention">) {
  return (
    mention && (
      <small dir="auto">
        {mention.before}
        <mark>{mention.shown}</mark>
        {mention.after}
      </small>
    )
  );
}
