// The properties of a thought: its metadata, which a note has as front matter.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { NodeDocument } from "../api/schema.ts";
import { Holders } from "../circles/holders.tsx";
import { isComposing } from "../shell/composing.ts";
import { fitHeight } from "../shell/field_height.ts";
import { FoldButton } from "../shell/fold.tsx";
import { attempt, tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { remembered } from "../shell/remembered.ts";
import { save } from "../shell/saving.tsx";
import { tellUndoable } from "../shell/undo.ts";
import { canEdit } from "../spaces/current.ts";
import { keptHolders, votesCounted } from "./kept_votes.ts";
import { changeProperty } from "./property_changes.ts";
import { propertiesOf, valueOf, writtenOf } from "./property_values.ts";
import { words } from "./texts.ts";

type Change = (name: string, value: unknown) => Promise<void>;

const isUnfolded = remembered("properties");

export function Properties({ node }: { node: NodeDocument }) {
  const count = propertiesOf(node).length;
  return (
    <div class="properties" role="group" aria-label={words.properties}>
      <FoldButton isOpen={isUnfolded.value} onToggle={() => (isUnfolded.value = !isUnfolded.value)}>
        {count === 0 ? words.properties : `${words.properties} (${count})`}
      </FoldButton>
      {isUnfolded.value && <PropertyList node={node} />}
    </div>
  );
}

function PropertyList({ node }: { node: NodeDocument }) {
  const { key, label, metadata } = node;
  const [isAdding, setAdding] = useState(false);
  const adding = useRef<HTMLDivElement>(null);
  const [holders, counted] = [keptHolders(node), votesCounted(node)];
  const shown = propertiesOf(node).filter(([name]) => holders === null || name !== "holders");
  const change: Change = (name, value) =>
    save({ title: label, text: `${name}: ${writtenOf(value)}` }, () => changeProperty(key, name, value));
  const remove = async (name: string) => {
    await changeProperty(key, name, null);
    adding.current?.querySelector("button")?.focus();
    await tellUndoable(words.removed(name));
  };
  const end = () => {
    setAdding(false);
    requestAnimationFrame(() => adding.current?.querySelector("button")?.focus());
  };
  const add = (name: string, written: string) => {
    if (Object.hasOwn(metadata, name)) {
      tell(words.isThere(name));
    } else {
      void change(name, valueOf(name, written));
      end();
    }
  };
  return (
    <div class="property-list">
      {counted && <p class="soft">{words.votesCounted[counted]}</p>}
      {shown.map(([name, value]) => (
        <div class="property" key={name}>
          <label>
            <span dir="auto">{name}</span>
            <Value name={name} value={value} onChange={change} />
          </label>
          <button type="button" hidden={!canEdit.value} aria-label={words.remove(name)} onClick={() => attempt(() => remove(name))}>
            ×
          </button>
        </div>
      ))}
      {holders && <Holders holders={holders} />}
      <div ref={adding} class="property-adding" hidden={!canEdit.value}>
        {isAdding ? <NewProperty onAdd={add} onCancel={end} /> : <Button kind="text" onClick={() => setAdding(true)}>{words.addProperty}</Button>}
      </div>
    </div>
  );
}

function Value({ name, value, onChange }: { name: string; value: unknown; onChange: Change }) {
  const field = useRef<HTMLTextAreaElement>(null);
  const stored = writtenOf(value);
  const before = useRef(stored); // what the field held before somebody wrote in it
  useLayoutEffect(() => {
    if (field.current !== null && [before.current, ""].includes(field.current.value)) {
      field.current.value = stored;
      before.current = field.current.value;
    }
    fitHeight(field.current);
  }, [stored]);
  if (typeof value === "boolean") {
    return <input type="checkbox" disabled={!canEdit.value} checked={value} onChange={({ currentTarget }) => onChange(name, currentTarget.checked)} />;
  }
  const finish = ({ value: written }: HTMLTextAreaElement) => {
    if (written !== before.current) {
      before.current = written;
      void onChange(name, valueOf(name, written, value));
    }
  };
  const onKey = (event: KeyboardEvent, area: HTMLTextAreaElement) => {
    if (event.key === "Enter" && !event.shiftKey && !isComposing(event)) {
      event.preventDefault();
      finish(area);
    } else if (event.key === "Escape" && area.value !== before.current) {
      event.preventDefault();
      area.value = before.current;
    }
  };
  return (
    <textarea ref={field} readOnly={!canEdit.value} rows={1} dir="auto" spellcheck={false} onInput={({ currentTarget }) => fitHeight(currentTarget)} onBlur={({ currentTarget }) => finish(currentTarget)} onKeyDown={(event) => onKey(event, event.currentTarget)} />
  );
}

function NewProperty({ onAdd, onCancel }: { onAdd: (name: string, written: string) => void; onCancel: () => void }) {
  const [name, value] = [useRef<HTMLInputElement>(null), useRef<HTMLInputElement>(null)];
  useLayoutEffect(() => name.current?.focus(), []);
  const submit = (event: Event) => {
    event.preventDefault();
    onAdd(name.current?.value.trim() ?? "", value.current?.value.trim() ?? "");
  };
  const onKey = (event: KeyboardEvent) => {
    if (event.key === "Escape") {
      event.preventDefault();
      onCancel();
    }
  };
  return (
    <form onSubmit={submit} onKeyDown={onKey}>
      <input ref={name} required pattern=".*\S.*" autocomplete="off" aria-label={words.name} placeholder={words.name} />
      <input ref={value} autocomplete="off" aria-label={words.value} placeholder={words.value} />
      <button class="button">{words.add}</button>
    </form>
  );
}
