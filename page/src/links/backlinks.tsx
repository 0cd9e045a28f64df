// The texts that name a thought, each with the sentence in which it does.

import { useState } from "preact/hooks";
import type { Backlink, SpaceBacklinks } from "../api/schema.ts";
import { changesEdges, useAnswer, useLast } from "../api/use_answer.ts";
import { Ember } from "../shell/ember.tsx";
import { attempt } from "../shell/notice.tsx";
import { Button, ThoughtLine } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { idOf, sharedFolders, spaces } from "../spaces/current.ts";
import { openElsewhere } from "../spaces/opening.ts";
import { addressElsewhere, referenceTo } from "../spaces/references.ts";
import { useOtherSpaces } from "../spaces/refreshing.ts";
import { nameOfSpace } from "../spaces/texts.ts";
import { texts } from "../texts/texts.ts";
import { linkTexts } from "./texts.ts";

const FIRST = 30;
const MOST = 1000; // the daemon answers no more

export function Backlinks({ of: key }: { of: string }) {
  const [limit, setLimit] = useState(FIRST);
  const asked = useAnswer("GET /v1/nodes/{key}/backlinks", { path: { key }, query: { limit } }, changesEdges(key));
  const { items = [], total: own = 0, elsewhere = [] } = useLast(asked.value) ?? {};
  const total = elsewhere.reduce((sum, each) => sum + each.total, own);
  useOtherSpaces(asked.refresh, sharedFolders.value.length > 0);
  if (total === 0) {
    return asked.value && <p class="faint">{texts.panel.noBacklinks}</p>;
  }
  const hasMore = [{ items, total: own }, ...elsewhere].some((each) => each.items.length < Math.min(each.total, MOST));
  return (
    <section class="links-back" aria-label={linkTexts.backlinks}>
      <div class="thought-heading">
        <h2 class="kind">{linkTexts.namedIn(total)}</h2>
      </div>
      <ul>
        {items.map(({ node, mention }) => (
          <li key={node.key}>
            <ThoughtLine node={node} at={mention ? `?${mention.written}` : ""}>
              <Sentence mention={mention} />
            </ThoughtLine>
          </li>
        ))}
      </ul>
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
  if (space === undefined) {
    return null;
  }
  return (
    <>
      <h3 class={space.personal ? "kind" : "kind kind-others"}>{nameOfSpace(space)}</h3>
      <ul>
        {items.map(({ node, mention }) => {
          const reference = referenceTo({ key: node.key, space: idOf(space) });
          const open = (event: MouseEvent) => {
            if (mention && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
              event.preventDefault();
              void attempt(() => openElsewhere(reference, `?${mention.written}`));
            }
          };
          return (
            <li key={node.key}>
              <a class="thought-line" href={addressElsewhere(reference)} onClick={open}>
                <Ember atp={node.energy.atp} />
                <span class="said" dir="auto">
                  {nameOf(node)}
                </span>
                <Sentence mention={mention} />
              </a>
            </li>
          );
        })}
      </ul>
    </>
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
