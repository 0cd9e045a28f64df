// The pieces of the lower half of the screen: parts with lines, and a field to add one.

import type { ComponentChildren } from "preact";
import { useId, useRef, useState } from "preact/hooks";
import type { SpaceId } from "../api/space.ts";
import { PRIVATE } from "./field.tsx";
import { useAttempt } from "./notice.tsx";
import { addressTo, settingsOf } from "./route.ts";
import { vaultSpaces } from "../api/spaces.ts";
import { spaceName } from "./space_names.ts";
import { typedPath } from "./typed_path.ts";

interface PartProps {
  title: string;
  about: string;
  children: ComponentChildren;
}

export function Part({ title, about, children }: PartProps) {
  const id = useId();
  return (
    <section class="part" aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      <p class="soft">{about}</p>
      {children}
    </section>
  );
}

/** One thing with its name, what is said of it, and what can be done with it. */
export function Entry({ name, ways, children }: { name: string; ways: ComponentChildren; children: ComponentChildren }) {
  return (
    <li class="entry" aria-label={name}>
      <div>
        <strong dir="auto">{name}</strong>
        {children}
      </div>
      <div class="entry-ways">{ways}</div>
    </li>
  );
}

interface AddFieldProps {
  name: string;
  like: string;
  action: string;
  onAdd: (text: string) => Promise<unknown>;
  /** Whether the text stays afterwards, to be corrected. */
  isKept?: boolean;
}

/** A line of text with a button. It is emptied once the daemon has accepted it. */
export function AddField({ name, like, action, onAdd, isKept }: AddFieldProps) {
  const [text, setText] = useState("");
  const field = useRef<HTMLInputElement>(null);
  const [isBusy, add] = useAttempt(async () => {
    await onAdd(typedPath(text));
    setText(isKept ? text : "");
    field.current?.focus();
  });
  const submit = (event: Event) => {
    event.preventDefault();
    void add();
  };
  return (
    <form class="add-field" onSubmit={submit}>
      <input
        ref={field}
        {...PRIVATE}
        aria-label={name}
        placeholder={like}
        value={text}
        onInput={({ currentTarget }) => setText(currentTarget.value)}
      />
      <button class="button" disabled={text.trim() === ""} aria-busy={isBusy}>
        {action}
      </button>
    </form>
  );
}

/** Names the shared spaces that a setting leaves out; by default all. Each leads to its own setting. */
export function LeftOut({ says, section, spaces = vaultSpaces.value }: { says: string; section: string; spaces?: readonly SpaceId[] }) {
  return !spaces.some(Boolean) ? null : (
    <p class="soft left-out">
      {says} {spaces.filter(Boolean).map((each) => <a key={each} href={addressTo(...settingsOf(each, section))} dir="auto">{spaceName(each)}</a>)}
    </p>
  );
}
