// What the outline of an open text shows, and where its entries lead.

import type { EditorView } from "@codemirror/view";
import { headingsIn } from "./headings.ts";
import { followTree, followUpdates } from "./parsed.ts";
import { showSpan } from "./preview/following.ts";
import { note } from "./preview/state.ts";
import { headingText } from "./rendering/parts.ts";

const PAUSE_MS = 300;
const READING_LINE = 140; // pixels below the top of the text's frame

export interface OutlineEntry {
  name: string;
  level: number;
  /** Whether its section is the one that is being read. */
  isCurrent: boolean;
  show: () => void;
}

/** Calls `listener` with the headings, and again when they change or the text scrolls to another one. */
export function followOutline(
  view: EditorView,
  frame: Element,
  listener: (entries: OutlineEntry[]) => void,
  signal: AbortSignal,
): void {
  let headings: { from: number; to: number; level: number; name: string }[] = [];
  let current = -1;
  const tell = () =>
    listener(
      headings.map(({ name, level }, index) => ({
        name,
        level,
        isCurrent: index === current,
        show: () => showSpan(view, headings[index] ?? { from: 0, to: 0 }),
      })),
    );
  const findCurrent = () => {
    const height = frame.getBoundingClientRect().top + READING_LINE - view.documentTop;
    const { to } = view.lineBlockAtHeight(height);
    return headings.findLastIndex(({ from }) => from <= to);
  };
  followTree(
    view,
    (tree, state) => {
      const source = { doc: state.doc, isDendron: state.facet(note).isDendron };
      headings = headingsIn(tree, (from, to) => state.sliceDoc(from, to)).map((heading) => ({
        ...heading,
        name: headingText(tree, heading, source),
      }));
      current = findCurrent();
      tell();
    },
    { pauseMs: PAUSE_MS, signal },
  );
  followUpdates(
    view,
    ({ changes, docChanged }) => {
      for (const heading of docChanged ? headings : []) {
        [heading.from, heading.to] = [changes.mapPos(heading.from), changes.mapPos(heading.to)];
      }
    },
    signal,
  );
  const onScroll = () => {
    const now = findCurrent();
    if (now !== current) {
      current = now;
      tell();
    }
  };
  frame.addEventListener("scroll", onScroll, { signal });
}
