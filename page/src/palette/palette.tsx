// Every command by its name, and the list of all keys.

import { useEffect, useId, useState } from "preact/hooks";
import { words as mapWords } from "../mind_map/texts.ts";
import { dialog } from "../shell/beside.ts";
import { isComposing } from "../shell/composing.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { PRIVATE } from "../shell/field.tsx";
import { attempt } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { type Command, commands } from "./commands.ts";
import { words } from "./texts.ts";

const close = () => (dialog.value = null);

export function Palette() {
  const id = useId();
  const [text, setText] = useState("");
  const [chosen, setChosen] = useState(0);
  const wanted = text.toLowerCase().split(/\s+/);
  const all = commands();
  const found = all.filter(({ name }) => wanted.every((word) => name.toLowerCase().includes(word)));
  useEffect(() => void document.getElementById(`${id}-${chosen}`)?.scrollIntoView({ block: "nearest" }), [chosen]);
  const run = (command: Command) => {
    close();
    setTimeout(() => void attempt(command.run)); // when the dialog has given the focus back
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const command = found[chosen];
    if (event.key === "ArrowDown" || event.key === "ArrowUp") {
      event.preventDefault();
      setChosen((chosen + found.length + (event.key === "ArrowUp" ? -1 : 1)) % found.length || 0);
    } else if (event.key === "Enter" && !isComposing(event) && command !== undefined) {
      event.preventDefault();
      run(command);
    }
  };
  const write = (written: string) => {
    setText(written);
    setChosen(0);
  };
  return (
    <Dialog title={words.title} onClose={close}>
      <div class="small-field">
        <input
          {...PRIVATE}
          role="combobox"
          aria-label={words.field}
          aria-expanded={found.length > 0}
          aria-controls={id}
          aria-activedescendant={found.length > 0 ? `${id}-${chosen}` : undefined}
          placeholder={words.field}
          value={text}
          onInput={({ currentTarget }) => write(currentTarget.value)}
          onKeyDown={onKeyDown}
        />
      </div>
      <div class="palette">
        <ul id={id} role="listbox" aria-label={words.title} hidden={found.length === 0}>
          {found.map((command, at) => (
            <li key={command.name} id={`${id}-${at}`} role="option" aria-selected={at === chosen} onClick={() => run(command)}>
              {command.name}
              {command.keys && <kbd>{command.keys}</kbd>}
            </li>
          ))}
        </ul>
        {found.length === 0 && <p class="faint">{words.none}</p>}
      </div>
    </Dialog>
  );
}

export function Keys() {
  return (
    <Dialog title={words.keys} onClose={close}>
      <div class="keys" tabIndex={0} role="group" aria-label={words.keys}>
        <KeyList title={words.everywhere} keys={words.all} />
        <KeyList title={words.inText} keys={texts.editorKeys} />
        <KeyList title={mapWords.keysTitle} keys={mapWords.keys} />
      </div>
      <p class="faint">{words.onMac}</p>
      <div class="dialog-ways">
        <Button onClick={close}>{texts.common.close}</Button>
      </div>
    </Dialog>
  );
}

function KeyList({ title, keys }: { title: string; keys: readonly (readonly string[])[] }) {
  return (
    <>
      <h3 class="kind">{title}</h3>
      <dl>
        {keys.map(([name, what]) => (
          <div key={name}>
            <dt>
              <kbd>{name}</kbd>
            </dt>
            <dd>{what}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
