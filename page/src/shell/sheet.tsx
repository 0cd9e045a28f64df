// A sheet over the land: from the right, or from below on a narrow screen.

import type { ComponentChildren } from "preact";
import { useEffect, useId } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { isReachable } from "../api/client.ts";
import { laterTexts, texts } from "../texts/texts.ts";
import { addressTo } from "./route.ts";
import { Title } from "./title.tsx";
import { hasUnsaved } from "./unsaved.ts";
import { isWhole } from "./whole.ts";

const words = laterTexts().sheet;

interface SheetProps {
  /** Small words over the title: what kind of thing this is. */
  kind?: string;
  title: string;
  /** What it is about, if its title can change. */
  subject?: string;
  /** Grows with each change of it, also with one that brings back an earlier title. */
  version?: number;
  /** Called with a new title, if the person may change it. */
  onRename?: ((title: string) => unknown) | undefined;
  /** Whether it can have the whole window. */
  canGrow?: boolean;
  /** Buttons in its upper bar, for a sheet that can grow. */
  tools?: ComponentChildren;
  /** Stands at the lower edge while the rest scrolls. */
  foot?: ComponentChildren;
  children: ComponentChildren;
}

/** Takes the focus when it opens; Escape and the cross lead back to the land. */
export function Sheet({ kind, title, subject = title, version = 0, onRename, canGrow, tools, foot, children }: SheetProps) {
  const id = useId();
  const trouble = hasUnsaved.value ? words.unsaved : isReachable.value || abilities.canWorkOffline ? "" : words.away;
  const kindLine = kind && <p class="kind">{kind}</p>;
  const close = (
    <a class="sheet-close sheet-tool" href={addressTo("land")} aria-label={texts.common.close}>
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d="M4 4l8 8M12 4l-8 8" />
      </svg>
    </a>
  );
  return (
    <section class={canGrow ? `sheet can-grow${isWhole.value ? " is-whole" : ""}` : "sheet"} aria-labelledby={id}>
      {canGrow ? (
        <div class="sheet-bar">
          {kindLine}
          {tools}
          <Grow />
          {close}
        </div>
      ) : (
        close
      )}
      <div class="sheet-content">
        {!canGrow && kindLine}
        <Title id={id} title={title} subject={subject} version={version} onRename={onRename} />
        {children}
      </div>
      {foot && <footer class={trouble ? "sheet-foot is-trouble" : "sheet-foot"}>{trouble || foot}</footer>}
    </section>
  );
}

/** Gives the sheet the whole window, or shows the land again; so does Alt+W. */
function Grow() {
  const change = () => {
    isWhole.value = !isWhole.value;
  };
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      // On a Mac, Alt makes another sign of the letter.
      const isW = /^[a-z]$/.test(event.key) ? event.key === "w" : event.code === "KeyW";
      if (isW && event.altKey && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
        event.preventDefault();
        change();
      }
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, []);
  return (
    <button
      type="button"
      class="sheet-grow sheet-tool"
      aria-label={words.whole}
      aria-pressed={isWhole.value}
      aria-keyshortcuts="Alt+W"
      title={`${words.whole} (Alt+W)`}
      onClick={change}
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d={isWhole.value ? "M13.5 7H9V2.5M2.5 9H7v4.5" : "M9 3h4v4M7 13H3V9"} />
      </svg>
    </button>
  );
}
