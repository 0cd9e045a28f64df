// Asks where on this computer a notes folder of another device goes.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import { Form } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { tell } from "../shell/notice.tsx";
import { texts } from "../texts/texts.ts";
import { unquoted } from "./browse.tsx";
import { words as noteWords } from "./texts.ts";

const words = texts.placeFolder;

export function PlaceFolder({ source, onClose }: { source: string; onClose: () => void }) {
  const [path, setPath] = useState(`~/${source}`);
  const [takesNew, setTakesNew] = useState(true);
  const add = async () => {
    const body = { path: unquoted(path.trim()), source, new_thoughts: takesNew };
    tell(words.done((await ask("POST /v1/notes-folders", { body })).path));
  };
  return (
    <Form
      title={words.title(source)}
      action={words.action}
      canSend={path.trim() !== ""}
      onSend={add}
      onClose={onClose}
    >
      <Field name={words.field} hint={words.hint} value={path} onText={setPath} />
      <label class="notes-choice">
        <input
          type="checkbox"
          checked={takesNew}
          onChange={({ currentTarget }) => setTakesNew(currentTarget.checked)}
        />
        {noteWords.folders.takesNew}
      </label>
    </Form>
  );
}
