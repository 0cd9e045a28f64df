// Buttons above an on-screen keyboard, for what other keyboards have shortcuts for.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { texts } from "../texts/texts.ts";
import type { OpenEditor, TouchCommand } from "./editor.ts";

const words = { ...texts.note, comment: texts.comments.comment };

const ICONS: Record<TouchCommand, string> = {
  task: "M2.5 2.5h11v11h-11zM5 8l2.2 2.2L11 6",
  list: "M2 4h1.5M6 4h8M2 8h1.5M6 8h8M2 12h1.5M6 12h8",
  link: "M4 3H1.5v10H4M7 3H4.5v10H7M9 3h2.5v10H9M12 3h2.5v10H12",
  outdent: "M8 4h6M8 8h6M8 12h6M5 5L2 8l3 3",
  indent: "M8 4h6M8 8h6M8 12h6M2 5l3 3-3 3",
  comment: "M2 3h12v8H7l-3 3v-3H2z",
};
const NAMED: readonly TouchCommand[] = ["task", "list", "link"];

interface ButtonsProps {
  editor: OpenEditor;
  canComment: boolean;
}

/** Shows the buttons while somebody writes in `host` on a touch screen. */
export function TouchBar({ editor, canComment, host }: ButtonsProps & { host: HTMLElement }) {
  const [isWriting, setWriting] = useState(false);
  useLayoutEffect(() => {
    const ending = new AbortController();
    const follow = () => setWriting(editor.hasFocus() && matchMedia("(pointer: coarse)").matches);
    for (const name of ["focusin", "focusout"]) {
      host.shadowRoot?.addEventListener(name, follow, { signal: ending.signal });
    }
    follow();
    return () => ending.abort();
  }, [editor, host]);
  return isWriting ? <Buttons editor={editor} canComment={canComment} /> : null;
}

function Buttons({ editor, canComment }: ButtonsProps) {
  const commands = (Object.keys(ICONS) as TouchCommand[]).filter(
    (name) => canComment || name !== "comment",
  );
  const bar = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const ending = new AbortController();
    const page = document.documentElement;
    // The keyboard covers the layout viewport, to which fixed elements belong.
    const follow = () => {
      const { offsetTop = 0, height = innerHeight } = visualViewport ?? {};
      page.style.setProperty(
        "--keyboard",
        `${Math.max(0, page.clientHeight - offsetTop - height)}px`,
      );
    };
    const onResize = () => {
      follow();
      editor.showCaret();
    };
    follow();
    bar.current?.showPopover?.();
    visualViewport?.addEventListener("resize", onResize, { signal: ending.signal });
    visualViewport?.addEventListener("scroll", follow, { signal: ending.signal });
    return () => {
      ending.abort();
      page.style.removeProperty("--keyboard");
    };
  }, [editor]);
  return (
    <div
      ref={bar}
      class="touch-bar"
      role="toolbar"
      aria-label={words.formatting}
      popover="manual"
      onMouseDown={(event) => event.preventDefault()} // the editor keeps the focus, and so the keyboard stays
    >
      {commands.map((name) => (
        <button
          key={name}
          type="button"
          tabIndex={-1}
          aria-label={words[name]}
          onClick={() => editor.run(name)}
        >
          <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d={ICONS[name]} />
          </svg>
          {NAMED.includes(name) && words[name]}
        </button>
      ))}
    </div>
  );
}
