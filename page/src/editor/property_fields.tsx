// The field for each kind of property.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { NodeRef } from "../api/space.ts";
import { canEdit } from "../api/spaces.ts";
import { isComposing } from "../shell/composing.ts";
import { fitHeight } from "../shell/field_height.ts";
import { tell } from "../shell/notice.tsx";
import { onDemand } from "../shell/on_demand.tsx";
import { texts } from "../texts/texts.ts";
import { type Item, itemsOf, kindOf, partsOfTime, piecesOf, timeLike } from "./property_kinds.ts";
import type { PropertyLinkProps } from "./property_link.tsx";
import { valueOf as meantValue, writtenOf } from "./property_values.ts";

const words = texts.writing;
const Link = onDemand<PropertyLinkProps>(
  async () => (await import("./property_link.tsx")).PropertyLink,
);

interface ValueProps {
  of: NodeRef;
  name: string;
  value: unknown;
  onChange: (value: unknown) => Promise<void>;
}

export function Value(props: ValueProps) {
  const { of, name, value, onChange } = props;
  const stored = writtenOf(value);
  const write = (written: string) => onChange(meantValue(name, written, value));
  const kind = kindOf(name, value);
  switch (kind) {
    case "checkbox":
      return (
        <input
          type="checkbox"
          aria-label={name}
          disabled={!canEdit(of.space)}
          checked={value === true}
          onChange={({ currentTarget }) => onChange(currentTarget.checked)}
        />
      );
    case "list":
      return <List {...props} />;
    case "number":
    case "date":
      return <Field key={kind} of={of} type={kind} name={name} stored={stored} onWrite={write} />;
    case "time": {
      const { local, zone } = partsOfTime(stored);
      const onWrite = (written: string) => onChange(written && timeLike(stored, written));
      return (
        <div class="property-time">
          <Field of={of} type="datetime-local" name={name} stored={local} onWrite={onWrite} />
          {zone}
        </div>
      );
    }
    default: {
      const linked = typeof value === "string" ? name : null;
      return <Words of={of} linked={linked} name={name} stored={stored} onWrite={write} />;
    }
  }
}

interface FieldProps {
  of: NodeRef;
  name: string;
  stored: string;
  onWrite: (written: string) => unknown;
  /** Without one, it takes any text. */
  type?: "number" | "date" | "datetime-local";
  /** For a field that a button has opened. `isByKey` tells whether it still has the focus. */
  onEnd?: ((isByKey: boolean) => void) | undefined;
}

/** Saves on Enter and when it is left. What arrives from elsewhere never replaces what is typed. */
function Field({ of, name, stored, onWrite, type, onEnd }: FieldProps) {
  const field = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  const before = useRef(""); // what the field held before somebody wrote in it
  const isTyped = useRef(false);
  const fit = () => type === undefined && fitHeight(field.current);
  useLayoutEffect(() => {
    if (field.current !== null && [before.current, ""].includes(field.current.value)) {
      field.current.value = stored;
      before.current = field.current.value;
    }
    fit();
  }, [stored]);
  useLayoutEffect(() => onEnd && field.current?.focus(), []);
  const finish = () => {
    const own = field.current;
    if (own?.validity.badInput) {
      tell(type === "number" ? words.notNumber : words.notDate);
      own.value = before.current;
    } else if (own !== null && own.value !== before.current) {
      before.current = own.value;
      void onWrite(own.value);
    }
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const own = event.currentTarget as HTMLInputElement;
    isTyped.current = true;
    if (event.key === "Enter" && !event.shiftKey && !isComposing(event)) {
      finish();
    } else if (event.key === "Escape" && (onEnd || own.value !== before.current)) {
      own.value = before.current;
    } else {
      return;
    }
    event.preventDefault();
    onEnd?.(true);
  };
  const onBlur = () => {
    finish();
    onEnd?.(false);
  };
  const common = {
    ref: field,
    "aria-label": name,
    readOnly: !canEdit(of.space),
    onKeyDown,
    onBlur,
  };
  if (type === undefined) {
    return (
      <textarea
        {...common}
        rows={1}
        cols={Math.max(2, Math.min(40, stored.length))}
        dir="auto"
        spellcheck={false}
        onInput={fit}
      />
    );
  }
  if (type === "number") {
    // With the focus, scrolling over it would change the number.
    return <input {...common} type="number" step="any" onWheel={() => field.current?.blur()} />;
  }
  return (
    <input
      {...common}
      type={type as "date"}
      max={type === "date" ? "9999-12-31" : "9999-12-31T23:59:59"}
      step={stored.length > "2026-01-01T00:00".length ? 1 : undefined}
      onPointerDown={() => {
        isTyped.current = false;
      }}
      onChange={() => isTyped.current || finish()} // a picked day is complete, a typed year is not
    />
  );
}

interface WordsProps extends Pick<FieldProps, "name" | "stored" | "onWrite" | "of"> {
  /** The name of the property, if the text may have links. */
  linked: string | null;
}

/** A text. If it has links, it shows them, and a button opens its field. */
function Words({ of, linked, ...field }: WordsProps) {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const wantsFocus = useRef(false);
  const pieces = linked === null ? [] : piecesOf(linked, field.stored);
  const hasLinks = pieces.some(({ link }) => link);
  useLayoutEffect(() => {
    if (wantsFocus.current) {
      button.current?.focus();
    }
    wantsFocus.current = false;
  }, [isOpen]);
  const onEnd = (isByKey: boolean) => {
    wantsFocus.current ||= isByKey;
    setOpen(false);
  };
  if (isOpen || !hasLinks) {
    return <Field of={of} {...field} onEnd={isOpen ? onEnd : undefined} />;
  }
  return (
    <div class="property-links" dir="auto">
      {pieces.map((each) =>
        each.link ? <Link {...each} link={each.link} from={of} /> : each.words,
      )}
      <button
        ref={button}
        type="button"
        class="property-edit"
        hidden={!canEdit(of.space)}
        aria-label={words.editProperty(field.name)}
        onClick={() => setOpen(true)}
      >
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <path d="M3 13l.7-3L11 2.7 13.3 5 6 12.3z" />
        </svg>
      </button>
    </div>
  );
}

function List({ of, name, value, onChange }: ValueProps) {
  const adding = useRef<HTMLInputElement>(null);
  // Until the daemon has answered, the next edit builds on this one.
  const [edited, setEdited] = useState<Item[] | null>(null);
  const unanswered = useRef(0);
  const stored = JSON.stringify(value);
  useLayoutEffect(() => {
    if (unanswered.current === 0 || stored === JSON.stringify(edited)) {
      setEdited(null);
    }
  }, [stored]);
  const items = edited ?? (value as Item[] | null) ?? [];
  const newest = useRef(items);
  newest.current = items;
  const change = async (at: number, count: number, written: string) => {
    const next = newest.current.toSpliced(at, count, ...itemsOf(name, written, newest.current));
    newest.current = next;
    setEdited(next);
    unanswered.current++;
    await onChange(next).finally(() => unanswered.current--);
  };
  const add = (field: HTMLInputElement) => {
    if (field.value.trim() !== "") {
      void change(newest.current.length, 0, field.value);
    }
    field.value = "";
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const field = event.currentTarget as HTMLInputElement;
    if (event.key === "Enter" && !isComposing(event)) {
      add(field);
    } else if (event.key === "Escape" && field.value !== "") {
      event.preventDefault();
      field.value = "";
    }
  };
  return (
    <div class="property-items">
      {items.map((item, at) => (
        <div class="property-item" key={at}>
          <Words
            of={of}
            linked={name}
            name={`${name} ${at + 1}`}
            stored={writtenOf(item)}
            onWrite={(written) => change(at, 1, written)}
          />
          <button
            type="button"
            hidden={!canEdit(of.space)}
            aria-label={words.removeItem(writtenOf(item), name)}
            onClick={({ detail }) => {
              void change(at, 1, "");
              if (detail === 0) {
                adding.current?.focus(); // after a key; a finger would get a keyboard
              }
            }}
          >
            ×
          </button>
        </div>
      ))}
      <input
        ref={adding}
        hidden={!canEdit(of.space)}
        dir="auto"
        autocomplete="off"
        aria-label={name}
        placeholder={words.addItem}
        onKeyDown={onKeyDown}
        onBlur={({ currentTarget }) => add(currentTarget)}
      />
    </div>
  );
}
