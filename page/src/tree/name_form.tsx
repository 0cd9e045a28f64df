// Asks for the name of a note or folder.

import { useState } from "preact/hooks";
import { arranging } from "../actions/arranging.ts";
import { lastPart } from "../actions/paths.ts";
import type { SpaceId } from "../api/space.ts";
import { canEdit, sharedFolders, vaultSpaces } from "../api/spaces.ts";
import { SpaceChoice } from "../shell/choice.tsx";
import { Form } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { readersOfNew } from "../shell/space_names.ts";
import { makeNote, makeUsualNote } from "./moves.ts";
import { arrange } from "./texts.ts";
import { sharedFolderOf } from "./vault.ts";

export function close(): void {
  arranging.value = null;
}

/** It is loaded with the app, because people type the name at once. */
export function NewNote(first: { space: SpaceId }) {
  const [name, setName] = useState("");
  const [space, setSpace] = useState(first.space);
  const writable = sharedFolders.value.filter((each) => canEdit(each.space));
  const folder = space === null ? sharedFolderOf(name.trim(), writable) : undefined;
  return (
    <Form
      title={arrange.make.note}
      action={folder ? arrange.createShared : arrange.create}
      canSend={name.trim() !== ""}
      onSend={() => (folder ? makeNote(folder, lastPart(name), name) : makeUsualNote(space, name))}
      onClose={close}
    >
      <Field
        name={arrange.name}
        hint={readersOfNew(folder?.space ?? space)}
        value={name}
        onText={setName}
      />
      {!folder && (
        <SpaceChoice among={vaultSpaces.value.filter(canEdit)} chosen={space} onChoose={setSpace} />
      )}
    </Form>
  );
}

interface NameFormProps {
  title: string;
  hint: string;
  action: string;
  first?: string;
  onName: (name: string) => Promise<void>;
}

export function NameForm({ title, hint, action, first = "", onName }: NameFormProps) {
  const [name, setName] = useState(first);
  return (
    <Form
      title={title}
      action={action}
      canSend={name.trim() !== ""}
      onSend={() => onName(name)}
      onClose={close}
    >
      <Field name={arrange.name} hint={hint} value={name} onText={setName} />
    </Form>
  );
}
