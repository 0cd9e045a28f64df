// Lets somebody choose a template, and puts it into the open note.

import { useEffect, useId, useRef, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { NodeDocument, TemplateList } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { editorFor } from "../editor/open_editors.ts";
import { changeProperties } from "../editor/property_changes.ts";
import { isComposing } from "../shell/composing.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { PRIVATE } from "../shell/field.tsx";
import { useAttempt } from "../shell/notice.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { spaceOfNew } from "../spaces/new_notes.ts";
import { laterTexts, texts } from "../texts/texts.ts";
import { filled, filledProperties, mergedProperties } from "./template.ts";

const words = laterTexts().writing;

export interface TemplatePickerProps {
  node: NodeDocument;
  onClose: () => void;
}

/** Gives a note the properties of a template, and returns the text for it. */
async function applied(key: string, note: NodeDocument, list: TemplateList): Promise<string> {
  const source = { path: { key }, space: spaceOfNew.value };
  const [template, text] = await Promise.all([
    ask("GET /v1/nodes/{key}", source),
    ask("GET /v1/nodes/{key}/body", source),
  ]);
  const { language } = navigator;
  const locale = /^(?:en|de)\b/.test(language) ? texts.language : language;
  const formats = { date: list.date_format, time: list.time_format };
  const fields = [new Date(), locale, note.label, formats] as const;
  const { title: _, aliases, ...others } = template.metadata;
  // Without a field in them, these are the template's own names.
  const given = /\{\{/.test(JSON.stringify(aliases) ?? "") ? { aliases, ...others } : others;
  const properties = filledProperties(given, ...fields);
  await changeProperties(note.key, (own) => mergedProperties(own, properties), "keep");
  return filled(text, ...fields);
}

export function TemplatePicker({ node, onClose }: TemplatePickerProps) {
  const id = useId();
  const { value, problem, refresh } = useAnswer("GET /v1/templates", { space: spaceOfNew.value });
  const [text, setText] = useState("");
  const [at, setAt] = useState(0);
  const wanted = text.toLowerCase().split(/\s+/);
  const options = (value?.items ?? []).filter(({ name }) =>
    wanted.every((word) => name.toLowerCase().includes(word)),
  );
  const picked = useRef("");
  const [, send] = useAttempt(async () => {
    const written = await applied(picked.current, node, value as TemplateList);
    onClose();
    setTimeout(() => editorFor(node.key)?.insert(written)); // when the dialog has given the focus back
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
