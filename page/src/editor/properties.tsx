// The properties of a thought: its metadata, which a note has as front matter.

import { signal } from "@preact/signals";
import { useContext, useLayoutEffect, useRef, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import type { VaultNode } from "../api/space.ts";
import { Holders } from "./holders.tsx";
import { FoldButton } from "../shell/fold.tsx";
import { attempt, tell } from "../shell/notice.tsx";
import { InPane, activePane } from "../shell/panes.ts";
import { Button } from "../shell/pieces.tsx";
import { remembered } from "../shell/remembered.ts";
import { save } from "../shell/saving.tsx";
import { tellUndoable } from "../shell/undo.ts";
import { canEdit } from "../api/spaces.ts";
import { texts } from "../texts/texts.ts";
import { keptHolders, votesCounted } from "./kept_votes.ts";
import { changeProperty } from "./property_changes.ts";
import { Value } from "./property_fields.tsx";
import { propertiesOf, valueOf, writtenOf } from "./property_values.ts";
import { words } from "./texts.ts";

type Change = (name: string, value: unknown) => Promise<void>;

const isUnfolded = remembered("properties");

/** The note whose menu has asked for a new property, until its form is there. */
const asked = signal<string | null>(null);

export function askForProperty(key: string): void {
  isUnfolded.value = true;
  asked.value = key;
}

function useIsAsked(key: string): boolean {
  return useContext(InPane) === activePane.value && asked.value === key;
}

export function Properties({ node }: { node: VaultNode }) {
  const count = propertiesOf(node).length;
  const isAsked = useIsAsked(node.key);
  const isShown = useRef(false); // it stays after the last one is removed, and so does the focus
  isShown.current ||= count > 0 || isAsked;
  if (!isShown.current) {
    return null;
  }
  return (
    <div class="properties" role="group" aria-label={words.properties}>
      <FoldButton isOpen={isUnfolded.value} onToggle={() => (isUnfolded.value = !isUnfolded.value)}>
        {count === 0 ? words.properties : `${words.properties} (${count})`}
      </FoldButton>
      {isUnfolded.value && <PropertyList node={node} />}
    </div>
  );
}

function PropertyList({ node }: { node: VaultNode }) {
  const { key, label, metadata } = node;
  const [isAdding, setAdding] = useState(false);
  const adding = useRef<HTMLDivElement>(null);
  const isAsked = useIsAsked(key);
  useLayoutEffect(() => {
    if (isAsked) {
      asked.value = null;
      setAdding(true);
    }
  }, [isAsked]);
  const [holders, counted] = [keptHolders(node), votesCounted(node)];
  const shown = propertiesOf(node).filter(([name]) => holders === null || name !== "holders");
  const change: Change = (name, value) =>
    save({ title: label, text: `${name}: ${writtenOf(value)}` }, () => changeProperty(node, name, value));
  const remove = async (name: string) => {
    await changeProperty(node, name, null);
    adding.current?.querySelector("button")?.focus();
    if (abilities.outbox) {
      const run = () => changeProperty({ ...node, metadata: {} }, name, metadata[name]);
      tell(words.removed(name), { name: texts.common.undo, run, isUndo: true });
    } else {
      await tellUndoable(node.space, words.removed(name));
    }
  };
  const end = () => {
    setAdding(false);
    if (adding.current?.matches(":focus-within")) {
      requestAnimationFrame(() => adding.current?.querySelector("button")?.focus());
    }
  };
  const add = (name: string, written: string) => {
    if (Object.hasOwn(metadata, name)) {
      tell(words.isThere(name));
      return false;
    }
    void change(name, valueOf(name, written));
    end();
    return true;
  };
  return (
    <div class="property-list">
      {counted && <p class="soft">{words.votesCounted[counted]}</p>}
      {shown.map(([name, value]) => (
        <div class="property" key={name}>
          <div class="property-pair">
            <span dir="auto">{name}</span>
            <Value of={node} name={name} value={value} onChange={(now) => change(name, now)} />
          </div>
          <button type="button" hidden={!canEdit(node.space)} aria-label={words.remove(name)} onClick={() => attempt(() => remove(name))}>
            ×
          </button>
        </div>
      ))}
      {holders && <Holders holders={holders} />}
      <div ref={adding} class="property-adding" hidden={!canEdit(node.space)}>
        {isAdding ? <NewProperty onAdd={add} onCancel={end} /> : <Button kind="text" onClick={() => setAdding(true)}>{words.addProperty}</Button>}
      </div>
    </div>
  );
}

function NewProperty({ onAdd, onCancel }: { onAdd: (name: string, written: string) => boolean; onCancel: () => void }) {
  const [name, value] = [useRef<HTMLInputElement>(null), useRef<HTMLInputElement>(null)];
  useLayoutEffect(() => name.current?.focus(), []);
  const isEnded = useRef(false);
  const submit = (event: Event) => {
    event.preventDefault();
    isEnded.current ||= onAdd(name.current?.value.trim() ?? "", value.current?.value.trim() ?? "");
  };
  const onLeave = (event: FocusEvent) => {
    const isInside = (event.currentTarget as Node).contains(event.relatedTarget as Node | null);
    if (!isInside && document.hasFocus() && name.current?.value.trim() && value.current?.value.trim()) {
      submit(event);
    }
  };
  const onKey = (event: KeyboardEvent) => {
    if (event.key === "Escape") {
      event.preventDefault();
      isEnded.current = true;
      onCancel();
    }
  };
  return (
    <form onSubmit={submit} onKeyDown={onKey} onFocusOut={onLeave}>
      <input ref={name} required pattern=".*\S.*" autocomplete="off" aria-label={words.name} placeholder={words.name} />
      <input ref={value} autocomplete="off" aria-label={words.value} placeholder={words.value} />
      <button class="button">{words.add}</button>
    </form>
  );
}
