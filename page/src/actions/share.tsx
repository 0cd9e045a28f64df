// Shares a folder of the vault, or moves files to another space. Both first list what crosses.

import { useState } from "preact/hooks";
import { type Answer, ask, Problem } from "../api/client.ts";
import { canEdit, openSpaces, spaceWith } from "../api/spaces.ts";
import { type Live, useAnswer, useReading } from "../api/use_answer.ts";
import { Checkbox, Choice } from "../shell/choice.tsx";
import { Form } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { tell } from "../shell/notice.tsx";
import { ErrorLine } from "../shell/pieces.tsx";
import { go } from "../shell/route.ts";
import { allStored } from "../shell/saving.tsx";
import { nameOfSpace, readersOf, spaceName, words } from "../shell/space_names.ts";
import { type Arranged, spaceOfRows } from "./arranging.ts";
import { useFounding } from "./found.tsx";
import { isWithin } from "./paths.ts";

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
    ...openSpaces.value
      .filter((each) => !each.personal && canEdit(each.id))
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

export function MoveFiles(props: {
  items: readonly Arranged[];
  folder: Arranged;
  onClose: () => void;
}) {
  const { items, folder, onClose } = props;
  const [from, to] = [spaceOfRows(items), spaceWith(folder.space)];
  const [withEmbedded, setWithEmbedded] = useState(false);
  const send = async (more: { dry_run?: boolean; with_embedded?: boolean }) => {
    const [paths, [to = ""]] = await Promise.all([onDisk(items), onDisk([folder])]);
    return ask("POST /v1/spaces/move", { body: { paths, to, ...more } });
  };
  const plan = useReading(JSON.stringify([items, folder]), () => send({ dry_run: true }));
  const move = async () => {
    await checkStored();
    await send({ with_embedded: withEmbedded });
    tell(words.move.done(spaceName(folder.space)));
  };
  return (
    <Form
      title={words.share.moveTo(spaceName(folder.space))}
      action={words.move.action}
      canSend={plan.value !== null}
      onSend={move}
      onClose={onClose}
    >
      <p class="soft">{to && readersOf(to)}.</p>
      {from !== null && <p>{words.move.original(spaceName(from))}</p>}
      <Crossing plan={plan} withEmbedded={withEmbedded} onChange={setWithEmbedded} />
    </Form>
  );
}

/** Returns where rows of the tree are on the disk. An empty path is the first folder of its space. */
async function onDisk(rows: readonly Arranged[]): Promise<string[]> {
  const { items } = await ask("GET /v1/notes-folders", { space: spaceOfRows(rows) });
  return rows.map(({ path, key }) => {
    const folder = items.find(({ source }) =>
      path === "" ? key === null : isWithin(path, source),
    );
    if (folder === undefined) {
      throw new Problem(words.share.needsFolders, CONFLICT);
    }
    return folder.path + path.slice(folder.source.length);
  });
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
  /** Whether members have the folder's own files already, so that none of them moves. */
  isShared?: boolean;
}

export function Crossing({ plan, withEmbedded, onChange, isShared }: CrossingProps) {
  if (plan.value === null) {
    return <ErrorLine problem={plan.problem} onRetry={plan.refresh} />;
  }
  const { files, embedded, embedded_notes: notes } = plan.value;
  return (
    <>
      {!isShared && <p>{words.share.files(files.length)}</p>}
      {!isShared && <Paths paths={files} />}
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
