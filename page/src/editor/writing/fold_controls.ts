// The arrows and keys that fold headings and list items.

import { codeFolding, foldedRanges, syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";
import {
  type Command,
  Decoration,
  type DecorationSet,
  type EditorView,
  keymap,
  ViewPlugin,
  WidgetType,
} from "@codemirror/view";
import { texts } from "../../texts/texts.ts";
import { element } from "../../viewers/elements.ts";
import { isReplaced } from "../preview/blocks.ts";
import {
  firstHidden,
  fold,
  foldGuards,
  foldsAt,
  HOLDS_SECTIONS,
  sectionsIn,
  toggleFoldAt,
} from "./sections.ts";

const words = texts.writing;

/** A first heading that repeats the title is not shown, so nothing could unfold it. */
function isShown(state: EditorState, start: number): boolean {
  return !isReplaced(state, state.doc.lineAt(start));
}

export const foldAll: Command = (view) => {
  const { state } = view;
  const isTitle = (start: number) => start < 3 && state.doc.lineAt(start).text.startsWith("# ");
  const sections = sectionsIn(state.doc).filter(({ start }) => isShown(state, start));
  // Below a single heading at the top, its sections are what one wants to see.
  const isAll = ({ start, to } = { start: 3, to: 0 }) =>
    sections.length > 1 && isTitle(start) && state.sliceDoc(to).trim() === "";
  return fold(sections.slice(Number(isAll(sections[0]))))(view);
};

const toggleAtCaret: Command = (view) =>
  toggleFoldAt(view.state.selection.main.head, ({ start }) => isShown(view.state, start))(view);

/** A button in the text that leaves the caret and the focus where they are. */
export function quietButton(className: string, name: string, onClick: () => void): HTMLElement {
  const button = element("button", className);
  Object.assign(button, { type: "button", tabIndex: -1, ariaLabel: name, onclick: onClick });
  button.onmousedown = (event) => event.preventDefault();
  return button;
}

class FoldArrow extends WidgetType {
  constructor(private readonly isFolded: boolean) {
    super();
  }

  override eq(other: FoldArrow): boolean {
    return other.isFolded === this.isFolded;
  }

  toDOM(view: EditorView): HTMLElement {
    const button = quietButton("fold-arrow", "", () => toggleFoldAt(view.posAtDOM(button))(view));
    button.tabIndex = view.state.readOnly ? 0 : -1; // a reader has no caret for the shortcut
    this.updateDOM(button);
    return button;
  }

  /** The same button stays, and so does its focus. */
  override updateDOM(button: HTMLElement): boolean {
    button.ariaLabel = this.isFolded ? words.unfold : words.fold;
    button.ariaExpanded = String(!this.isFolded);
    return true;
  }
}

const OPEN = Decoration.widget({ widget: new FoldArrow(false), side: -1 });
const FOLDED = Decoration.widget({ widget: new FoldArrow(true), side: -1 });

function arrowsIn({ state, visibleRanges }: EditorView): DecorationSet {
  const { doc } = state;
  const arrows = new Map<number, Decoration>();
  for (const seen of visibleRanges) {
    syntaxTree(state).iterate({
      ...seen,
      enter({ node, name, from }) {
        const hidden = from >= seen.from ? firstHidden(node, doc) : null;
        const start = doc.lineAt(from).from;
        if (hidden !== null && isShown(state, start)) {
          const isFolded = foldsAt(state, hidden.from).some((each) => each.from < hidden.from);
          arrows.set(start, isFolded ? FOLDED : OPEN);
        }
        return HOLDS_SECTIONS.test(name);
      },
    });
  }
  return Decoration.set(
    [...arrows].map(([at, arrow]) => arrow.range(at)),
    true,
  );
}

const arrows = ViewPlugin.define(
  (view) => ({
    shown: arrowsIn(view),
    update({ viewportChanged, selectionSet, focusChanged, startState, state }) {
      const isSame =
        syntaxTree(startState) === syntaxTree(state) &&
        foldedRanges(startState) === foldedRanges(state);
      if (viewportChanged || selectionSet || focusChanged || !isSame) {
        this.shown = arrowsIn(view);
      }
    },
  }),
  { decorations: ({ shown }): DecorationSet => shown },
);

export const foldControls = [
  codeFolding({
    placeholderDOM(_, unfold) {
      const dots = quietButton("fold-dots", words.unfold, () => undefined);
      dots.onclick = unfold;
      return dots;
    },
  }),
  foldGuards,
  arrows,
  // CodeMirror's own keys have brackets, which many keyboards type with AltGr.
  keymap.of([{ key: "Mod-.", run: toggleAtCaret, preventDefault: true }]),
];
