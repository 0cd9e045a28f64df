// Moves a note into another space, and then offers to erase the original.

import { signal } from "@preact/signals";
import { useEffect, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { ask, Problem } from "../api/client.ts";
import { located, type NodeRef, type SpaceId, type VaultNode } from "../api/space.ts";
import { canEdit, idOf, openSpaces, readSpaces, type Space } from "../api/spaces.ts";
import { useReading } from "../api/use_answer.ts";
import { Choice } from "../shell/choice.tsx";
import { Dialog, Form } from "../shell/dialogs.tsx";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { goIn, leaveNote } from "../shell/route.ts";
import { allStored } from "../shell/saving.tsx";
import { nameOfSpace, readersOf, spaceName, words } from "../shell/space_names.ts";
import { texts } from "../texts/texts.ts";
import { erasing } from "./erasing.ts";
import { Paths } from "./share.tsx";

const CONFLICT = 409;

interface MovedNote {
  space: SpaceId;
  /** The keys of the note and of its topics. */
  originals: string[];
  to: Space;
  /** The key of the copy. */
  key: string;
}

const moving = signal<{ node: VaultNode; first?: SpaceId } | null>(null);
const moved = signal<MovedNote | null>(null);

/** Returns the command that moves a note, if there is a space that can take it. */
export function moveCommands(node: VaultNode) {
  const run = () => {
    moving.value = { node };
  };
  const isOffered = abilities.canAdminister && canEdit(node.space) && targets(node).length > 0;
  return isOffered ? [{ name: words.move.command, run }] : [];
}

/** Asks whether to move a note into the space `to`. */
export async function askToMoveNote(note: NodeRef, to: SpaceId): Promise<void> {
  const node = await ask("GET /v1/nodes/{key}", located(note));
  moving.value = { node: { ...node, space: note.space }, first: to };
}

function targets({ space }: NodeRef): Space[] {
  return openSpaces.value.filter((each) => idOf(each) !== space && canEdit(idOf(each)));
}

export function MoveDialog() {
  if (moved.value !== null) {
    return <Original {...moved.value} />;
  }
  return moving.value && <Target {...moving.value} />;
}

function Target({ node, first }: { node: VaultNode; first?: SpaceId }) {
  const all = targets(node);
  const proposed = all.find((each) => all.length === 1 || idOf(each) === first);
  const [chosen, setChosen] = useState(proposed?.id);
  const to = all.find(({ id }) => id === chosen);
  useEffect(() => void readSpaces(), []); // the readers must be up to date
  const files = useReading(`${node.key} ${chosen}`, async () => {
    const given = { ...located(node), body: { to: chosen ?? "", dry_run: true } };
    return chosen === undefined ? [] : (await ask("POST /v1/nodes/{key}/move", given)).files;
  });
  const move = async (target: Space) => {
    if (!(await allStored())) {
      throw new Problem(words.move.notStored, CONFLICT);
    }
    const given = { ...located(node), body: { to: target.id } };
    const { key, topics = [] } = await ask("POST /v1/nodes/{key}/move", given);
    leaveNote(node);
    moved.value = { space: node.space, originals: [node.key, ...topics], to: target, key };
  };
  return (
    <Form
      title={words.move.title(nameOf(node))}
      action={words.move.action}
      canSend={to !== undefined && (files.value ?? files.problem) !== null}
      onSend={async () => to && move(to)}
      onClose={() => (moving.value = null)}
    >
      <Choice
        name={words.move.to}
        options={all.map((each) => ({
          value: each.id,
          name: nameOfSpace(each),
          means: readersOf(each),
        }))}
        chosen={chosen}
        onChoose={setChosen}
      />
      <p class="soft">{words.move.means}</p>
      <Paths paths={files.value ?? []} />
    </Form>
  );
}

function Original({ space, originals, to, key }: MovedNote) {
  const done = words.move.done(nameOfSpace(to));
  const open = () => goIn(idOf(to), "thought", key);
  const close = () => (moved.value = null);
  const erase = () => {
    close();
    const afterwards = () => tell(done, { name: words.move.open, run: open });
    erasing.value = { space, what: "thoughts", keys: originals, afterwards };
  };
  const isShared = space !== null;
  return (
    <Dialog title={done} onClose={close}>
      <p class="soft">
        {isShared ? words.move.original(spaceName(space)) : words.move.ownOriginal}
      </p>
      <div class="dialog-ways">
        <Button onClick={close}>{texts.common.close}</Button>
        <Button kind={isShared ? "quiet" : "main"} onClick={open}>
          {words.move.open}
        </Button>
        <Button kind={isShared ? "main" : "quiet"} onClick={erase}>
          {words.move.erase}
        </Button>
      </div>
    </Dialog>
  );
}
