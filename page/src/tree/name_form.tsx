// Asks for the name of a note or folder.

import { useState } from "preact/hooks";
import { Form } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { readersOfNew, spaceOfNew } from "../spaces/new_notes.ts";
import { arranging } from "./arranging.ts";
import { makeUsualNote } from "./moves.ts";
import { arrange } from "./texts.ts";

export function close(): void {
  arranging.value = null;
}

/** It is loaded with the app, because people type the name at once. */
export function NewNote() {
  return (
    <NameForm
      title={arrange.make.note}
      hint={readersOfNew(spaceOfNew.value)}
      action={arrange.create}
      onName={makeUsualNote}
    />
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
