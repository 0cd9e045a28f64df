// Where others are in a text. The page's policy refuses `style=`, so it is done by classes.

import { Annotation, RangeSet, type Range } from "@codemirror/state";
import {
  Decoration,
  type DecorationSet,
  type EditorView,
  ViewPlugin,
  type ViewUpdate,
  WidgetType,
} from "@codemirror/view";
import type { Awareness } from "y-protocols/awareness";
import {
  type Text,
  compareRelativePositions,
  createAbsolutePositionFromRelativePosition,
  createRelativePositionFromJSON,
  createRelativePositionFromTypeIndex,
} from "yjs";

const MOST_LETTERS = 24; // of a name, which comes from another device

const othersMoved = Annotation.define<boolean>();

/** Shows the cursors of others, and tells them where ours is. `me` is the person's name in a shared space. */
export function cursors(text: Text, awareness: Awareness, me: string | null) {
  return ViewPlugin.define(
    (view) => {
      const redraw = ({ added, updated, removed }: Record<"added" | "updated" | "removed", number[]>) => {
        if ([...added, ...updated, ...removed].some((client) => client !== awareness.clientID)) {
          view.dispatch({ annotations: othersMoved.of(true) });
        }
      };
      awareness.on("change", redraw);
      return {
        shown: shownCursors(text, awareness, me),
        update(change: ViewUpdate) {
          tellOwn(change.view, text, awareness);
          this.shown = shownCursors(text, awareness, me);
        },
        destroy: () => awareness.off("change", redraw),
      };
    },
    { decorations: ({ shown }): DecorationSet => shown },
  );
}

function tellOwn(view: EditorView, text: Text, awareness: Awareness): void {
  const state = awareness.getLocalState();
  if (state === null) {
    return; // this text is being left
  }
  if (!view.hasFocus) {
    if (state["cursor"]) {
      awareness.setLocalStateField("cursor", null);
    }
    return;
  }
  const { anchor, head } = view.state.selection.main;
  const cursor = {
    anchor: createRelativePositionFromTypeIndex(text, anchor),
    head: createRelativePositionFromTypeIndex(text, head),
  };
  const told = state["cursor"];
  const isSame =
    told && compareRelativePositions(told.anchor, cursor.anchor) && compareRelativePositions(told.head, cursor.head);
  if (!isSame) {
    awareness.setLocalStateField("cursor", cursor);
  }
}

function shownCursors(text: Text, awareness: Awareness, me: string | null): DecorationSet {
  const ranges: Range<Decoration>[] = [];
  for (const [client, state] of awareness.getStates()) {
    const anchor = indexOf(state["cursor"]?.anchor, text);
    const head = indexOf(state["cursor"]?.head, text);
    if (client !== awareness.clientID && anchor !== null && head !== null) {
      const [from, to] = anchor < head ? [anchor, head] : [head, anchor];
      const name = String(state["user"]?.name ?? "");
      const whose = me === null || name === me ? "" : " of-member";
      if (from < to) {
        ranges.push(Decoration.mark({ class: `other-selection${whose}` }).range(from, to));
      }
      const widget = new Caret(name.slice(0, MOST_LETTERS), whose);
      ranges.push(Decoration.widget({ widget, side: head > anchor ? -1 : 1 }).range(head));
    }
  }
  return RangeSet.of(ranges, true);
}

/** Returns where a position is in the text now; null if it is nowhere, or no position. */
function indexOf(position: unknown, text: Text): number | null {
  if (position === null || typeof position !== "object" || text.doc === null) {
    return null;
  }
  const found = createAbsolutePositionFromRelativePosition(createRelativePositionFromJSON(position), text.doc);
  return found?.type === text ? found.index : null;
}

class Caret extends WidgetType {
  constructor(
    private readonly name: string,
    private readonly whose: string,
  ) {
    super();
  }

  override eq(other: Caret): boolean {
    return other.name === this.name && other.whose === this.whose;
  }

  toDOM(): HTMLElement {
    const caret = document.createElement("span");
    caret.className = `other-caret${this.whose}`;
    if (this.name !== "") {
      const name = document.createElement("span");
      name.className = "other-name";
      name.textContent = this.name;
      caret.append(name);
    }
    return caret;
  }
}
