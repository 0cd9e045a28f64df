// Shares a folder of the vault, or moves files to another space. Both first list what crosses.

import { useState } from "preact/hooks";
import { type Answer, ask, Problem } from "../api/client.ts";
import { type Live, useAnswer, useReading } from "../api/use_answer.ts";
import { Form } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { tell } from "../shell/notice.tsx";
import { ErrorLine } from "../shell/pieces.tsx";
import { go } from "../shell/route.ts";
import { allStored } from "../shell/saving.tsx";
import { Checkbox, Choice } from "./choice.tsx";
import { idOf, isWritable, otherSpaces, type Space } from "./current.ts";
import { useFounding } from "./found.tsx";
import { nameOfSpace, readersOf, words } from "./texts.ts";

const CONFLICT = 409;
const NEW = "new";

/** `path` begins with its source. */
export function ShareFolder({ path, onClose }: { path: string; onClose: () => void }) {
  const name = path.slice(path.lastIndexOf("/") + 1);
  const plan = useAnswer("POST /v1/spaces/share", { body: { path, dry_run: true } });
  const [chosen, setChosen] = useState(NEW);
  const [member, setMember] = useState("");
  const [withEmbedded, setWithEmbedded] = useState(false);
  const { found, relayChoice } = useFounding();
  const share = async () => {
    await checkStored();
    const to = chosen === NEW ? await found({ name, member: member.trim() }) : chosen;
    setChosen(to); // a second try must not make another space
    await ask("POST /v1/spaces/share", { body: { path, to, with_embedded: withEmbedded } });
    go("settings", "sharing");
  };
  const options = [
    { value: NEW, name: words.share.newSpace(name), means: words.share.newMeans },
    ...otherSpaces.value
      .filter(isWritable)
      .map((each) => ({ value: each.id, name: nameOfSpace(each), means: readersOf(each) })),
  ];
  return (
    <Form
      title={words.share.title(name)}
      action={words.share.action}
      canSend={plan.value !== null && (chosen !== NEW || member.trim() !== "")}
      onSend={share}
      onClose={onClose}
    >
      <p class="soft">{words.share.means}</p>
      <Crossing plan={plan} withEmbedded={withEmbedded} onChange={setWithEmbedded} />
      <Choice name={words.move.to} options={options} chosen={chosen} onChoose={setChosen} />
      {chosen === NEW && (
        <Field name={words.found.member} hint={words.seen} value={member} onText={setMember} />
      )}
      {chosen === NEW && relayChoice}
    </Form>
  );
}

export function MoveFiles(props: { paths: readonly string[]; to: Space; onClose: () => void }) {
  const { paths, to, onClose } = props;
  const [withEmbedded, setWithEmbedded] = useState(false);
  const send = async (more: { dry_run?: boolean; with_embedded?: boolean }) =>
    ask("POST /v1/spaces/move", { body: { ...(await onDisk(paths, to)), ...more } });
  const plan = useReading(JSON.stringify([paths, to.id]), () => send({ dry_run: true }));
  const move = async () => {
    await checkStored();
    await send({ with_embedded: withEmbedded });
    tell(words.move.done(nameOfSpace(to)));
  };
  return (
    <Form
      title={words.share.moveTo(nameOfSpace(to))}
      action={words.move.action}
      canSend={plan.value !== null}
      onSend={move}
      onClose={onClose}
    >
      <p class="soft">{readersOf(to)}.</p>
      <Crossing plan={plan} withEmbedded={withEmbedded} onChange={setWithEmbedded} />
    </Form>
  );
}

/** Returns where rows of this tab's tree are on the disk, and the folder of a space near them. */
async function onDisk(rows: readonly string[], space: Space) {
  const here = (await ask("GET /v1/notes-folders", {})).items;
  const there = (await ask("GET /v1/notes-folders", { space: idOf(space) })).items;
  const own = here.find(({ source }) => rows.every((row) => row.startsWith(`${source}/`)));
  const near = there.find(
    ({ path }) => own && (path.startsWith(own.path) || own.path.startsWith(path)),
  );
  const to = (near ?? there[0])?.path;
  if (own === undefined || to === undefined) {
    throw new Problem(words.share.needsFolders, CONFLICT);
  }
  return { paths: rows.map((row) => own.path + row.slice(own.source.length)), to };
}

async function checkStored(): Promise<void> {
  if (!(await allStored())) {
    throw new Problem(words.move.notStored, CONFLICT);
  }
}

interface CrossingProps {
  plan: Live<Answer<"POST /v1/spaces/share">>;
  withEmbedded: boolean;
  onChange: (withEmbedded: boolean) => void;
}

export function Crossing({ plan, withEmbedded, onChange }: CrossingProps) {
  if (plan.value === null) {
    return <ErrorLine problem={plan.problem} onRetry={plan.refresh} />;
  }
  const { files, embedded, embedded_notes: notes } = plan.value;
  return (
    <>
      <p>{words.share.files(files.length)}</p>
      <Paths paths={files} />
      {embedded.length > 0 && (
        <Checkbox name={words.share.embedded} isOn={withEmbedded} onChange={onChange} />
      )}
      <Paths paths={embedded} />
      {notes.length > 0 && <p>{words.share.embeddedNotes}</p>}
      <Paths paths={notes} />
    </>
  );
}

export function Paths({ paths }: { paths: readonly string[] }) {
  return paths.length === 0 ? null : (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
    <ul class="space-paths" tabIndex={0}>
      {paths.map((path) => (
        <li key={path} dir="auto">
          {path}
        </li>
      ))}
    </ul>
  );
}
