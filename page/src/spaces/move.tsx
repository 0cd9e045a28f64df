// Moves a note into another space, and then offers to erase the original.

import { useEffect, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { ask, Problem } from "../api/client.ts";
import type { NodeDocument } from "../api/schema.ts";
import { signalInSpace } from "../api/space.ts";
import { useReading } from "../api/use_answer.ts";
import { erasing } from "../erasing/erasing.ts";
import { Dialog, Form } from "../shell/dialogs.tsx";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { addressIn, goToAddress, leaveNote } from "../shell/route.ts";
import { allStored } from "../shell/saving.tsx";
import { texts } from "../texts/texts.ts";
import { Choice } from "./choice.tsx";
import { canEdit, idOf, isWritable, otherSpaces, readSpaces, type Space } from "./current.ts";
import { Paths } from "./share.tsx";
import { nameOfSpace, readersOf, words } from "./texts.ts";

const CONFLICT = 409;

interface MovedNote {
  /** The keys of the note and of its topics. */
  originals: string[];
  to: Space;
  /** The key of the copy. */
  key: string;
}

const moving = signalInSpace<NodeDocument | null>(null);
const moved = signalInSpace<MovedNote | null>(null);

/** Returns the command that moves a note, if there is a space that can take it. */
export function moveCommands(node: NodeDocument) {
  const run = () => {
    moving.value = node;
  };
  const isOffered = abilities.canAdminister && canEdit.value && targets().length > 0;
  return isOffered ? [{ name: words.move.command, run }] : [];
}

function targets(): Space[] {
  return otherSpaces.value.filter(isWritable);
}

export function MoveDialog() {
  if (moved.value !== null) {
    return <Original {...moved.value} />;
  }
  return moving.value && <Target node={moving.value} />;
}

function Target({ node }: { node: NodeDocument }) {
  const all = targets();
  const [chosen, setChosen] = useState(all.length === 1 ? all[0]?.id : undefined);
  const to = all.find(({ id }) => id === chosen);
  useEffect(() => void readSpaces(), []); // this tab gets no events of the other spaces
  const files = useReading(`${node.key} ${chosen}`, async () => {
    const given = { path: { key: node.key }, body: { to: chosen ?? "", dry_run: true } };
    return chosen === undefined ? [] : (await ask("POST /v1/nodes/{key}/move", given)).files;
  });
  const move = async (target: Space) => {
    if (!(await allStored())) {
      throw new Problem(words.move.notStored, CONFLICT);
    }
    const given = { path: { key: node.key }, body: { to: target.id } };
    const { key, topics = [] } = await ask("POST /v1/nodes/{key}/move", given);
    leaveNote(node.key);
    moved.value = { originals: [node.key, ...topics], to: target, key };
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

function Original({ originals, to, key }: MovedNote) {
  const done = words.move.done(nameOfSpace(to));
  const open = () => goToAddress(addressIn(idOf(to), "thought", key));
  const close = () => (moved.value = null);
  const erase = () => {
    close();
    const afterwards = () => tell(done, { name: words.move.open, run: open });
    erasing.value = { what: "thoughts", keys: originals, afterwards };
  };
  return (
    <Dialog title={done} onClose={close}>
      <p class="soft">{words.move.original}</p>
      <div class="dialog-ways">
        <Button onClick={close}>{texts.common.close}</Button>
        <Button onClick={open}>{words.move.open}</Button>
        <Button kind="main" onClick={erase}>
          {words.move.erase}
        </Button>
      </div>
    </Dialog>
  );
}
