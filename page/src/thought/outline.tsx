// The headings of a note.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { OpenEditor } from "../editor/editor.ts";
import type { OutlineEntry } from "../editor/outline.ts";
import { uncoverNote } from "./panel_state.ts";
import { words } from "./texts.ts";

export function Outline({ editor }: { editor: OpenEditor }) {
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
    <nav ref={list} class="note-outline" aria-label={words.outline}>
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
                uncoverNote();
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
