// The notes of all spaces that are close in meaning to the open one.

import type { JSX } from "preact";
import { link } from "../actions/linking.ts";
import { ask } from "../api/client.ts";
import type { RelatedList, RelatedNote } from "../api/schema.ts";
import { located, type NodeRef, referenceTo, type SpaceId } from "../api/space.ts";
import { canEdit } from "../api/spaces.ts";
import type { Live } from "../api/use_answer.ts";
import { useVault } from "../api/whole_vault.ts";
import { Button, SharedSign, ThoughtLine } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { tellUndoable } from "../shell/undo.ts";
import { texts } from "../texts/texts.ts";

const words = texts.thought;
const MOST_SHOWN = 4;
const MOST_ASKED = 12; // linked notes are left out

export function useRelated(of: NodeRef): Live<RelatedList> {
  const given = { ...located(of), query: { limit: MOST_ASKED } };
  return useVault(
    referenceTo(of),
    (signal) => ask("GET /v1/nodes/{key}/related", { ...given, signal }),
    ({ type }) => type === "embedding.progress",
  );
}

interface RelatedNotesProps {
  of: NodeRef;
  related: Live<RelatedList>;
  /** The keys of the notes in the same space that are linked already. */
  taken: ReadonlySet<string>;
}

export function RelatedNotes({ of, related, taken }: RelatedNotesProps): JSX.Element | null {
  const shown = (related.value?.items ?? [])
    .filter((each) => spaceOf(each) !== of.space || !taken.has(each.node.key))
    .slice(0, MOST_SHOWN);
  return shown.length === 0 ? null : (
    <section aria-label={words.close}>
      <h2 class="kind">{words.close}</h2>
      <ul>
        {shown.map((each) => (
          <Row
            key={`${each.space} ${each.node.key}`}
            of={of}
            note={each}
            onLinked={related.refresh}
          />
        ))}
      </ul>
    </section>
  );
}

interface RowProps {
  of: NodeRef;
  note: RelatedNote;
  onLinked: () => void;
}

function Row({ of, note, onLinked }: RowProps): JSX.Element {
  const { node, member, personal } = note;
  const space = spaceOf(note);
  const linkAcross = async (): Promise<void> => {
    const row = document.activeElement?.closest("li");
    // Always into the private note: members must not read its title.
    await ask("POST /v1/nodes/{key}/edits", {
      space: null,
      path: { key: personal ? node.key : of.key },
      body: { edits: [{ op: "append", text: `[[${note.link}]]` }] },
    });
    row?.querySelector("a")?.focus(); // the button goes away
    onLinked();
    await tellUndoable(
      null,
      personal ? words.linkedInPrivate(nameOf(node)) : words.linkedHere,
      onLinked,
    );
  };
  return (
    <li class="thought-link related-note">
      <ThoughtLine space={space} node={node}>
        {!personal && (
          <small>
            <SharedSign node={{ space }} />
            {member && ` · ${words.lastWriter(member)}`}
          </small>
        )}
        {personal && of.space !== null && <small>{words.privateNote}</small>}
      </ThoughtLine>
      {space === of.space && canEdit(space) && (
        <Button onClick={() => link(space, of.key, node.key)}>{words.link}</Button>
      )}
      {note.link !== null && (
        <Button
          onClick={linkAcross}
          name={personal ? words.linkInPrivate(nameOf(node)) : words.link}
        >
          {words.link}
        </Button>
      )}
    </li>
  );
}

function spaceOf({ space, personal }: RelatedNote): SpaceId {
  return personal ? null : space;
}
