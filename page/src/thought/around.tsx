// What a thought is linked to, and what could be linked: it is close in meaning.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { Neighbour } from "../api/schema.ts";
import type { NodeRef, SpaceId } from "../api/space.ts";
import { changesEdges, useAnswer, useLast } from "../api/use_answer.ts";
import { useNoteElsewhere } from "../links/placeholders.ts";
import { linkTexts } from "../links/texts.ts";
import { words as mapWords } from "../mind_map/texts.ts";
import { Finder } from "../shell/finder.tsx";
import { Button, ThoughtLine } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { addressIn } from "../shell/route.ts";
import { tellUndoable } from "../shell/undo.ts";
import { canEdit } from "../api/spaces.ts";
import { texts } from "../texts/texts.ts";
import { ATTACHMENT } from "../editor/file.ts";
import { NAMED, RELATED, link } from "../actions/linking.ts";
import { type Link, linksOf } from "./links.ts";
import { RelatedNotes, useRelated } from "./related_notes.tsx";
import { Relation } from "./relation.tsx";

const FIRST_ASKED = 200;
const MOST_ASKED = 1000; // the daemon answers no more
const FIRST_SHOWN = 8;

export function Around({ of: { space, key } }: { of: NodeRef }) {
  const [isWhole, setWhole] = useState(false);
  const limit = isWhole ? MOST_ASKED : FIRST_ASKED;
  const neighbours = useNeighbours(space, key, limit);
  const related = useRelated({ space, key });
  if (neighbours === null) {
    return null;
  }
  const links = linksOf(neighbours);
  const taken = new Set([key, ...links.map(({ node }) => node.key)]);
  // `Files` and `Backlinks` show the others.
  const thoughts = links
    .filter(({ edge, isOutgoing }) => edge.type !== (isOutgoing ? ATTACHMENT : NAMED))
    .sort((one, other) => Number(isUnwritten(one)) - Number(isUnwritten(other)));
  return (
    <>
      <Linked
        space={space}
        from={key}
        links={thoughts}
        taken={taken}
        isCut={neighbours.length === limit}
        isWhole={isWhole}
        onWhole={() => setWhole(true)}
      />
      <RelatedNotes of={{ space, key }} related={related} taken={taken} />
    </>
  );
}

/** Returns the most alive neighbours of a thought. While more are asked for, the first ones stay. */
function useNeighbours(space: SpaceId, key: string, limit: number): readonly Neighbour[] | null {
  const query = { order: "energy", edges: true, limit } as const;
  const around = useLast(useAnswer("GET /v1/nodes/{key}/neighbours", { space, path: { key }, query }, changesEdges(key)).value);
  return around?.items ?? null;
}

interface LinkedProps {
  space: SpaceId;
  from: string;
  links: readonly Link[];
  /** Keys of the thoughts that cannot be linked again. */
  taken: ReadonlySet<string>;
  /** Whether there may be more than were asked for. */
  isCut: boolean;
  /** Whether all are shown, or as many as the daemon answers. */
  isWhole: boolean;
  onWhole: () => void;
}

function Linked({ space, from, links, taken, isCut, isWhole, onWhole }: LinkedProps) {
  const [isAdding, setAdding] = useState(false);
  const shown = isWhole ? links : links.slice(0, FIRST_SHOWN);
  return (
    <section aria-label={texts.thought.linked} hidden={!canEdit(space) && links.length === 0}>
      <div class="thought-heading">
        <h2 class="kind">{texts.thought.linked}</h2>
        {canEdit(space) && <Button onClick={() => setAdding(!isAdding)}>{isAdding ? texts.common.cancel : texts.thought.addLink}</Button>}
      </div>
      {links.some(({ edge, isOutgoing }) => isOutgoing && edge.type === "child") && (
        <p>
          <a href={addressIn(space, "mind-map", from)}>{mapWords.openMap}</a>
        </p>
      )}
      {isAdding && <Linking space={space} from={from} taken={taken} onEnd={() => setAdding(false)} />}
      <ul>
        {shown.map((each) => (
          <LinkLine key={each.edge.id} space={space} link={each} />
        ))}
      </ul>
      {!isWhole && (isCut || shown.length < links.length) && (
        <Button onClick={onWhole}>{isCut ? texts.thought.moreLinks : texts.thought.allLinks(links.length)}</Button>
      )}
      {isWhole && isCut && <p class="faint">{texts.thought.mostLinks(shown.length)}</p>}
    </section>
  );
}

interface LinkingProps extends Pick<LinkedProps, "space" | "from" | "taken"> {
  onEnd: () => void;
}

/** Links the thought that somebody finds: by one click, if they do not say more. */
function Linking({ space, from, taken, onEnd }: LinkingProps) {
  const [type, setType] = useState(RELATED);
  return (
    <div class="thought-linking">
      <Relation space={space} type={type} onType={setType} />
      <Finder
        space={space}
        name={texts.thought.find}
        canChoose={(node) => !taken.has(node.key)}
        onChoose={async (node) => {
          await link(space, from, node.key, type.trim() || RELATED);
          onEnd();
        }}
        onCancel={onEnd}
      />
    </div>
  );
}

function isUnwritten({ node }: Link): boolean {
  return node.type === "placeholder" && !node.body;
}

/** Removes an edge; if a text gave it, also its links there. Returns what to say. */
async function unlink(space: SpaceId, { id, type, from, to }: Link["edge"]): Promise<string> {
  if (type !== NAMED && type !== ATTACHMENT) {
    await ask("DELETE /v1/edges/{id}", { space, path: { id } });
    return texts.thought.unlinked;
  }
  const { text_changed } = await ask("POST /v1/nodes/{key}/unlink", { space, path: { key: from }, body: { to } });
  return text_changed ? linkTexts.unlinkedInText : texts.thought.unlinked;
}

function LinkLine({ space, link: shown }: { space: SpaceId; link: Link }) {
  const { edge, node, isOutgoing } = shown;
  const elsewhere = useNoteElsewhere({ ...node, space });
  const relation = isOutgoing ? texts.thought.outgoing(edge.type) : texts.thought.incoming(edge.type);
  const remove = async () => {
    document.activeElement?.closest("section")?.querySelector("button")?.focus(); // the cross goes with its line
    await tellUndoable(space, await unlink(space, edge));
  };
  return (
    <li class="thought-link">
      <ThoughtLine space={space} node={node}>
        <small>{isUnwritten(shown) && elsewhere === false ? linkTexts.unwritten : relation}</small>
      </ThoughtLine>
      <span class="thought-unlink" hidden={!canEdit(space)}>
        <Button onClick={remove} name={texts.thought.unlink(nameOf(node))}>
          ×
        </Button>
      </span>
    </li>
  );
}
