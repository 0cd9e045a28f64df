// Where a note was scrolled to and where its caret was, for each return to it. It stays in memory.

import type { Text } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { atEvents } from "../../api/events.ts";
import { type Pane, type Visit, visits } from "../../shell/panes.ts";
import { parseUpTo } from "../preview/following.ts";
import { takeFocus } from "../preview/state.ts";
import { differences } from "./differences.ts";

const MOST_VISITS = 100;
/** Pictures and formulas change the heights of lines for a while. */
const SETTLING_MS = 3000;
const INPUTS = ["wheel", "keydown", "pointerdown"];

interface Position {
  key: string;
  space: string | null;
  text: Text;
  caret: number;
  /** Whether the caret was in use. */
  hadFocus: boolean;
  /** The first line in view, and its distance from the upper edge. Null at the top of the note. */
  top: { at: number; offset: number } | null;
}

/** By the id of the visit; the last one was left last. */
const positions = new Map<string, Position>();

atEvents(({ key, type }) => {
  for (const [id, position] of type.endsWith(".erased") ? positions : []) {
    if (position.key === key) {
      positions.delete(id);
    }
  }
});

/** Keeps the position when the visit ends. Returns how to stop this. */
export function keepPosition(view: EditorView, visit: Visit, pane: Pane): () => void {
  // The search and the sidebar take the focus before the note is left.
  let hadFocus = view.hasFocus;
  const onFocus = () => {
    hadFocus = true;
  };
  view.contentDOM.addEventListener("focus", onFocus);
  // This runs before the next place is drawn.
  const stop = visits[pane].subscribe((now) => {
    if (now !== visit && view.dom.isConnected) {
      const { doc: text, selection } = view.state;
      const key = visit.place[1] ?? "";
      positions.delete(visit.id);
      positions.set(visit.id, {
        key,
        space: visit.space,
        text,
        caret: selection.main.head,
        hadFocus,
        top: topOf(view),
      });
      for (const oldest of [...positions.keys()].slice(0, -MOST_VISITS)) {
        positions.delete(oldest);
      }
    }
  });
  return () => {
    stop();
    view.contentDOM.removeEventListener("focus", onFocus);
  };
}

/** Returns to where a visit ended. A new one without a target begins where the note was left last. */
export function returnTo(
  view: EditorView,
  { id, place, space }: Visit,
  mayFocus: boolean,
): boolean {
  const last = [...positions.values()].findLast(
    (each) => each.space === space && each.key === place[1] && !place[2],
  );
  const position = positions.get(id) ?? (last && { ...last, hadFocus: false });
  if (position === undefined || position.key !== place[1]) {
    return false;
  }
  positions.delete(id);
  const changes = differences(position.text, view.state.doc);
  view.dispatch({ selection: { anchor: changes.mapPos(position.caret) } });
  if (position.hadFocus && mayFocus && !view.state.readOnly) {
    takeFocus(view);
  }
  if (position.top === null) {
    scrollerOf(view).scrollTo(0, 0);
  } else {
    holdAt(view, changes.mapPos(position.top.at, 1), position.top.offset);
  }
  return true;
}

function scrollerOf(view: EditorView): Element {
  const { host } = view.root as ShadowRoot;
  return host.closest(".sheet-content") ?? host;
}

function topOf(view: EditorView): Position["top"] {
  const scroller = scrollerOf(view);
  const height = scroller.getBoundingClientRect().top - view.documentTop;
  const line = view.lineBlockAtHeight(height);
  return scroller.scrollTop === 0 ? null : { at: line.from, offset: line.top - height };
}

/** Keeps a line at its distance from the upper edge, until the text has settled or somebody acts. */
function holdAt(view: EditorView, at: number, offset: number): void {
  const scroller = scrollerOf(view);
  const { doc } = view.state;
  const [acted, end] = [new AbortController(), performance.now() + SETTLING_MS];
  const visit = () => [visits.main.peek(), visits.second.peek()].map((each) => each?.id).join();
  const first = visit();
  for (const type of INPUTS) {
    addEventListener(type, () => acted.abort(), { capture: true, signal: acted.signal });
  }
  const adjust = () => {
    const isOver = performance.now() > end || visit() !== first || view.state.doc !== doc;
    if (isOver || acted.signal.aborted || !view.dom.isConnected) {
      acted.abort();
      return;
    }
    const now = view.documentTop + view.lineBlockAt(at).top - scroller.getBoundingClientRect().top;
    if (Math.abs(now - offset) >= 1) {
      scroller.scrollBy(0, now - offset);
    }
    requestAnimationFrame(adjust);
  };
  parseUpTo(view, at);
  view.dispatch({ effects: EditorView.scrollIntoView(at, { y: "start", yMargin: 0 }) });
  requestAnimationFrame(adjust);
}
