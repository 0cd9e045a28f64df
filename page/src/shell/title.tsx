// The title of a sheet. Where it can be changed, one writes into it.

import { useContext, useLayoutEffect, useRef } from "preact/hooks";
import { texts } from "../texts/texts.ts";
import { isComposing } from "./composing.ts";
import { InPane, activePane } from "./panes.ts";
import { readable } from "./reading.ts";
import { save } from "./saving.tsx";
import { isWritingAhead } from "./written_ahead.ts";

/** Characters of a title from which on it is set smaller. */
const LONG = 60;

interface TitleProps {
  id: string;
  title: string;
  /** What the sheet is about. When this changes, the title gets the focus and is read out. */
  subject: string;
  /** Grows with each change, also with one that brings back an earlier title. */
  version: number;
  onRename: ((title: string) => unknown) | undefined;
}

export function Title({ id, title, subject, version, onRename }: TitleProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  const pane = useContext(InPane);
  useLayoutEffect(() => {
    if (heading.current?.isContentEditable !== true) {
      heading.current?.replaceChildren(readable(title)); // by Preact it would be lost when somebody writes here
    }
  }, [title, version]);
  useLayoutEffect(() => {
    if (!isWritingAhead() && activePane.peek() === pane) {
      heading.current?.focus({ preventScroll: true });
    }
    heading.current?.closest(".sheet-content")?.scrollTo(0, 0);
  }, [subject]);

  const before = useRef(title); // what stood there when somebody began to write
  const allow = () => {
    if (onRename && heading.current?.isContentEditable === false) {
      before.current = title;
      heading.current.replaceChildren(title);
      heading.current.setAttribute("contenteditable", "plaintext-only");
    }
  };
  const begin = () => {
    allow();
    heading.current?.focus();
    getSelection()?.selectAllChildren(heading.current as Node);
  };
  return (
    <div class="sheet-title">
      <h1
        ref={heading}
        id={id}
        class={title.length > LONG ? "is-long" : ""}
        tabIndex={-1}
        dir="auto"
        onPointerDown={({ button }) => button === 0 && allow()} // a middle click would paste
        onBlur={({ currentTarget }) => finish(currentTarget, before.current, title, onRename)}
        onKeyDown={(event) => onKey(event, event.currentTarget, before.current)}
      />
      {onRename && (
        <button type="button" class="sheet-rename" aria-label={texts.common.rename} onClick={begin}>
          <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d="M3 13l.8-3L11 2.8 13.2 5 6 12.2z" />
          </svg>
        </button>
      )}
    </div>
  );
}

/** Enter ends the writing; Escape takes it back before. */
function onKey(event: KeyboardEvent, heading: HTMLElement, before: string): void {
  if (heading.isContentEditable && ["Enter", "Escape"].includes(event.key) && !isComposing(event)) {
    event.preventDefault();
    if (event.key === "Escape") {
      heading.replaceChildren(before);
    }
    heading.blur();
  }
}

/** Renames if somebody wrote another title than `before`; else shows the present one. */
async function finish(
  heading: HTMLElement,
  before: string,
  title: string,
  onRename: TitleProps["onRename"],
): Promise<void> {
  if (!heading.isContentEditable) {
    return;
  }
  heading.removeAttribute("contenteditable");
  const written = inOneLine(heading.textContent ?? "");
  if (written === "" || written === inOneLine(before)) {
    heading.replaceChildren(readable(title));
  } else {
    let isStored = false;
    await save({ title, text: written }, async () => {
      await onRename?.(written);
      isStored = true;
    });
    if (!isStored && !heading.isContentEditable && inOneLine(heading.textContent ?? "") === written) {
      heading.replaceChildren(readable(title));
    }
  }
}

function inOneLine(text: string): string {
  return text.replace(/\s+/g, " ").trim();
}
