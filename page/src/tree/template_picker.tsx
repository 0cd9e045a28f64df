// Lets somebody choose a template, and puts it into the open note.

import { useEffect, useId, useRef, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import { located, type NodeRef, type VaultNode } from "../api/space.ts";
import { isInVault } from "../api/spaces.ts";
import { useAnswer } from "../api/use_answer.ts";
import { editorFor } from "../editor/open_editors.ts";
import { isComposing } from "../shell/composing.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { PRIVATE } from "../shell/field.tsx";
import { useAttempt } from "../shell/notice.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { whereabouts } from "./whereabouts.ts";

const words = texts.writing;

export interface TemplatePickerProps {
  node: VaultNode;
  onClose: () => void;
}

/** A shared folder uses the templates of its vault. */
const spaceOfTemplates = ({ space }: NodeRef) => (isInVault(space) ? null : space);

/** Gives a note the properties of a template, and returns the text for it. */
async function applied(key: string, note: VaultNode): Promise<string> {
  const title = note.source?.item.replace(/^.*\/|\.md$/gi, "") ?? note.label;
  const body = await ask("POST /v1/templates/{key}", {
    path: { key },
    body: { title, ...whereabouts() },
    space: spaceOfTemplates(note),
  });
  return (await ask("POST /v1/nodes/{key}/front-matter", { ...located(note), body })).text;
}

export function TemplatePicker({ node, onClose }: TemplatePickerProps) {
  const id = useId();
  const { value, problem, refresh } = useAnswer("GET /v1/templates", {
    space: spaceOfTemplates(node),
  });
  const [text, setText] = useState("");
  const [at, setAt] = useState(0);
  const wanted = text.toLowerCase().split(/\s+/);
  const options = (value?.items ?? []).filter(({ name }) =>
    wanted.every((word) => name.toLowerCase().includes(word)),
  );
  const picked = useRef("");
  const [, send] = useAttempt(async () => {
    const written = await applied(picked.current, node);
    onClose();
    setTimeout(() => editorFor(node)?.insert(written)); // when the dialog has given the focus back
  });
  const choose = (key: string | undefined) => {
    if (key !== undefined) {
      picked.current = key;
      void send();
    }
  };
  useEffect(() => {
    document.getElementById(`${id}-${at}`)?.scrollIntoView({ block: "nearest" });
  }, [at]);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === "ArrowDown" || event.key === "ArrowUp") {
      event.preventDefault();
      setAt((at + options.length + (event.key === "ArrowUp" ? -1 : 1)) % options.length || 0);
    } else if (event.key === "Enter" && !isComposing(event)) {
      event.preventDefault();
      choose(options[at]?.key);
    }
  };
  return (
    <Dialog title={words.insertTemplate} onClose={onClose}>
      <div class="small-field">
        <input
          {...PRIVATE}
          role="combobox"
          dir="auto"
          aria-label={words.findTemplate}
          aria-expanded={options.length > 0}
          aria-controls={id}
          aria-activedescendant={options.length > 0 ? `${id}-${at}` : undefined}
          placeholder={words.findTemplate}
          value={text}
          onInput={({ currentTarget }) => {
            setText(currentTarget.value);
            setAt(0);
          }}
          onKeyDown={onKeyDown}
        />
      </div>
      <div class="palette">
        <div id={id} role="listbox" aria-label={words.insertTemplate} hidden={options.length === 0}>
          {options.map(({ key, name }, index) => (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the field has the keys
            <div
              key={key}
              id={`${id}-${index}`}
              role="option"
              tabIndex={-1}
              aria-selected={index === at}
              dir="auto"
              onClick={() => choose(key)}
            >
              {name}
            </div>
          ))}
        </div>
        {value && options.length === 0 && (
          <p class="faint">
            {value.items.length === 0 ? words.noTemplates(value.folder) : texts.common.nothingFound}
          </p>
        )}
        <ErrorLine problem={problem} onRetry={refresh} />
      </div>
      <div class="dialog-ways">
        <Button onClick={onClose}>{texts.common.cancel}</Button>
      </div>
    </Dialog>
  );
}
