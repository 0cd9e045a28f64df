// A document that fills the window beside the sidebar.

import type { ComponentChildren } from "preact";
import { useContext, useId } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { isReachable } from "../api/client.ts";
import { texts } from "../texts/texts.ts";
import { InPane } from "./panes.ts";
import { closeNote, closeSecond } from "./route.ts";
import { Title } from "./title.tsx";
import { hasUnsaved } from "./unsaved.ts";

const words = texts.sheet;

interface SheetProps {
  /** Small words over the title: its folder, or what kind of thing this is. */
  kind?: string;
  title: string;
  /** What it is about, if its title can change. */
  subject?: string;
  /** Grows with each change of it, also with one that brings back an earlier title. */
  version?: number;
  /** Called with a new title, if the person may change it. */
  onRename?: ((title: string) => unknown) | undefined;
  /** Stands beside the content. */
  panel?: ComponentChildren;
  /** Buttons in its upper bar. */
  tools?: ComponentChildren;
  /** Stands at the lower edge while the rest scrolls. */
  foot?: ComponentChildren;
  children: ComponentChildren;
}

/** Takes the focus when it opens. */
export function Sheet({
  kind,
  title,
  subject = title,
  version = 0,
  onRename,
  tools,
  panel,
  foot,
  children,
}: SheetProps) {
  const id = useId();
  const isSecond = useContext(InPane) === "second";
  const close = isSecond ? words.closeSecond : texts.common.close;
  const isAway = !isReachable.value && !abilities.canWorkOffline;
  const trouble = hasUnsaved.value ? words.unsaved : isAway ? words.away : "";
  return (
    <section class="sheet" aria-labelledby={id}>
      <div class="sheet-bar">
        <p class="sheet-path">{kind}</p>
        {tools}
        <button
          type="button"
          class="sheet-tool"
          onClick={isSecond ? closeSecond : closeNote}
          aria-label={close}
          title={close}
        >
          <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d="M4 4l8 8M12 4l-8 8" />
          </svg>
        </button>
      </div>
      <div class="sheet-content">
        <Title id={id} title={title} subject={subject} version={version} onRename={onRename} />
        {children}
      </div>
      {foot && (
        <footer class={trouble ? "sheet-foot is-trouble" : "sheet-foot"}>{trouble || foot}</footer>
      )}
      {panel}
    </section>
  );
}
