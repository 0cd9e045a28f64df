// The headings of a note, and the button that shows them.

import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { OpenEditor } from "../editor/editor.ts";
import type { OutlineEntry } from "../editor/outline.ts";
import { isBeside, showsOutline, toggleOutline, uncoverText } from "./outline_state.ts";
import { words } from "./texts.ts";

export function Outline({ editor }: { editor: OpenEditor | null }) {
  const button = useRef<HTMLButtonElement>(null);
  const covers = showsOutline.value && !isBeside.value;
  const close = () => {
    if (covers) {
      uncoverText();
      button.current?.focus();
    }
  };
  useEffect(() => uncoverText, []);
  useEffect(() => {
    const ending = new AbortController();
    const options = { capture: true, signal: ending.signal };
    const onKey = (event: KeyboardEvent) => {
      if (event.key === "Escape") {
        event.preventDefault();
        close();
      }
    };
    const onElsewhere = ({ target }: Event) => {
      if (target instanceof Element && !target.closest(".note-outline, .note-outline-button")) {
        uncoverText();
      }
    };
    if (covers) {
      addEventListener("keydown", onKey, options);
      addEventListener("pointerdown", onElsewhere, options);
      addEventListener("focusin", onElsewhere, options);
    }
    return () => ending.abort();
  }, [covers]);
  return (
    <>
      <button
        ref={button}
        type="button"
        class="sheet-tool note-outline-button"
        aria-label={words.outline}
        title={words.outline}
        aria-expanded={showsOutline.value}
        onClick={toggleOutline}
      >
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <path d="M2 4h12M5 8h9M8 12h6" />
        </svg>
      </button>
      {showsOutline.value && editor && (
        <Headings editor={editor} covers={covers} onChosen={close} />
      )}
    </>
  );
}

interface HeadingsProps {
  editor: OpenEditor;
  covers: boolean;
  onChosen: () => void;
}

function Headings({ editor, covers, onChosen }: HeadingsProps) {
  const list = useRef<HTMLElement>(null);
  const [entries, setEntries] = useState<readonly OutlineEntry[] | null>(null);
  const current = Math.max(0, entries?.findIndex(({ isCurrent }) => isCurrent) ?? 0);
  const buttons = () => [...(list.current?.querySelectorAll("button") ?? [])];
  useLayoutEffect(() => {
    const ending = new AbortController();
    editor.followOutline(setEntries, ending.signal);
    return () => ending.abort();
  }, [editor]);
  useLayoutEffect(() => buttons()[current]?.scrollIntoView({ block: "nearest" }), [current]);
  useLayoutEffect(() => {
    if (covers) {
      buttons()[current]?.focus();
    }
  }, [covers, entries === null]);
  const onKeyDown = (event: KeyboardEvent) => {
    const all = buttons();
    const at = all.indexOf(event.currentTarget as HTMLButtonElement);
    const steps = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: all.length - 1 };
    if (Object.hasOwn(steps, event.key)) {
      event.preventDefault();
      all[steps[event.key as keyof typeof steps]]?.focus();
    }
  };
  const top = entries?.reduce((least, { level }) => Math.min(least, level), 6) ?? 1;
  return (
    <nav
      ref={list}
      class={covers ? "note-outline" : "note-outline is-beside"}
      aria-label={words.outline}
    >
      {entries?.length === 0 && <p class="faint">{words.noHeadings}</p>}
      <ul>
        {entries?.map(({ name, level, isCurrent, show }, index) => (
          <li key={index}>
            <button
              type="button"
              dir="auto"
              style={{ "--depth": level - top }}
              tabIndex={index === current ? 0 : -1}
              aria-current={isCurrent ? "location" : undefined}
              onKeyDown={onKeyDown}
              onClick={() => {
                show();
                onChosen();
              }}
            >
              {name || "#".repeat(level)}
            </button>
          </li>
        ))}
      </ul>
    </nav>
  );
}
