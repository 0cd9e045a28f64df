// What stands in place of whole lines: tables, formulas, diagrams, HTML, folded callouts, and a heading that repeats the title.
//
// It changes the height of the text, so it is known for all of the text, not only for what is in view.

import { foldedRanges, syntaxTree } from "@codemirror/language";
import { type EditorState, type Range, StateField } from "@codemirror/state";
import { type Command, Decoration, type DecorationSet, EditorView, type WidgetType, keymap } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";
import type { Span } from "../places.ts";
import { diagramOf, queryOf, sourceOf } from "../sources.ts";
import { Diagram, HtmlBlock } from "./block_widgets.ts";
import { calloutOf } from "./callouts.ts";
import { editedPositions } from "./edited_table.ts";
import { isFolded } from "./folding.ts";
import { widgetOf } from "./inline.ts";
import { QueryBlock } from "./query_block.ts";
import { found, isActive, isWritten, note } from "./state.ts";
import { MOST_ROWS, Table, cellsOf, frameAround, hasTableMenu, tableNodeAt } from "./table.ts";
import { Formula } from "./widgets.ts";

const HOLDS_BLOCKS = /^(?:Document|Blockquote|BulletList|OrderedList|ListItem)$/;
const HOLDS_WORDS = /^(?:Paragraph|Task|Emphasis|StrongEmphasis|Marked|HTMLElement)$/;
const DRAWN = new Set(["FormulaBlock", "FencedCode", "HTMLBlock", "Formula", "HTMLElement", "HTMLTag"]);
const NEAR = 10_000; // letters

export const blocks = StateField.define<DecorationSet>({
  create: (state) => Decoration.set(blocksIn(state)),
  update(before, transaction) {
    const { state, startState, docChanged, selection, changes } = transaction;
    if (transaction.isUserEvent("input.type") && startState.selection.main.empty) {
      // A letter seldom changes what is far away. If it does, the next move of the caret shows it.
      const { doc, selection: { main } } = state;
      const [from, to] = [doc.lineAt(Math.max(0, main.head - NEAR)).from, doc.lineAt(Math.min(doc.length, main.head + NEAR)).to];
      return before.map(changes).update({ filter: () => false, filterFrom: from, filterTo: to, add: blocksIn(state, { from, to }) });
    }
    const isSame = syntaxTree(state) === syntaxTree(startState) && isActive(state) === isActive(startState);
    const isSameMenu = state.field(hasTableMenu, false) === startState.field(hasTableMenu, false);
    return isSame && isSameMenu && !docChanged && !selection ? before : Decoration.set(blocksIn(state));
  },
  provide: (field) => [EditorView.decorations.from(field), keymap.of([{ key: "ArrowDown", run: enter(true) }, { key: "ArrowUp", run: enter(false) }])],
});

function blocksIn(state: EditorState, span: Partial<Span> = {}): Range<Decoration>[] {
  const { doc } = state;
  const ranges: Range<Decoration>[] = [];
  syntaxTree(state).iterate({
    ...span,
    enter(each) {
      const { name, from, to } = each;
      const drawn = name === "Blockquote" ? foldedLines(each, state) : DRAWN.has(name) ? drawnFor(each.node, state) : null;
      if (drawn !== null) {
        if (drawn.from <= (span.to ?? doc.length)) {
          ranges.push(drawn);
        }
        return false;
      }
      if (name === "Table" || (name === "ATXHeading1" && from < 3)) {
        const lines = { from: doc.lineAt(from).from, to: doc.lineAt(to).to };
        const isEdited = name === "Table" ? editedPositions(state).some((at) => lines.from <= at && at <= lines.to) : isWritten(state, lines);
        const shown = isEdited ? null : shownFor(each.node, lines, state);
        if (shown !== null) {
          ranges.push(shown.range(lines.from, lines.to));
        }
      }
      return HOLDS_BLOCKS.test(name) || HOLDS_WORDS.test(name);
    },
  });
  return ranges;
}

/** Whether a widget stands in place of all of a span. */
export function isReplaced(state: EditorState, { from, to }: Span): boolean {
  let is = false;
  state.field(blocks).between(from, from, (_, end) => void (is ||= end >= to));
  return is;
}

function foldedLines(quote: Span, state: EditorState): Range<Decoration> | null {
  const title = state.doc.lineAt(quote.from);
  const callout = quote.to > title.to ? calloutOf(title.text.slice(quote.from - title.from)) : null;
  return callout && isFolded(state, quote, callout) ? Decoration.replace({ block: true }).range(title.to + 1, state.doc.lineAt(quote.to).to) : null;
}

/** After a bullet, a `>` or words, a widget is part of that line, so it keeps the line's margin and colour. */
function drawnFor(node: SyntaxNode, state: EditorState): Range<Decoration> | null {
  const widget = widgetFor(node, state);
  if (widget === null) {
    return null;
  }
  const [first, last] = [state.doc.lineAt(node.from), state.doc.lineAt(node.to)];
  const block = node.type.is("Block") && first.from === node.from && last.text.slice(node.to - last.from).trim() === "";
  const span = { from: node.from, to: block ? last.to : node.to };
  return isWritten(state, span) ? null : Decoration.replace({ block, widget }).range(span.from, span.to);
}

function widgetFor(node: SyntaxNode, { doc }: EditorState): WidgetType | null {
  switch (node.name) {
    case "FormulaBlock": {
      const formula = sourceOf(node, doc);
      return /^\$\$[^]*\S\s*\$\$$/.test(formula) ? new Formula(formula) : null;
    }
    case "FencedCode": {
      const source = diagramOf(node, doc);
      const query = queryOf(node, doc);
      return source ? new Diagram(source) : query ? new QueryBlock(query) : null;
    }
    case "HTMLBlock":
      return new HtmlBlock(sourceOf(node, doc));
    default:
      return node.to > doc.lineAt(node.from).to ? widgetOf(node, doc) : null; // `lines` draws what is within one line
  }
}

function shownFor(node: SyntaxNode, { from, to }: Span, state: EditorState): Decoration | null {
  const written = state.doc.sliceString(from, to);
  const marked = state.field(found);
  const own = marked && marked.from <= to && marked.to >= from ? { from: marked.from - from, to: marked.to - from } : null;
  if (node.name === "Table") {
    const rows = state.doc.lineAt(to).number - state.doc.lineAt(from).number;
    return rows > MOST_ROWS ? null : Decoration.replace({ block: true, widget: new Table(written, own, frameAround(node, state)) });
  }
  const isTitle = written.slice(1).trim() === state.facet(note).title() && to < state.doc.length;
  return isTitle && own === null ? Decoration.replace({ block: true }) : null;
}

/** An arrow leads into such lines. By itself it would jump over them. */
function enter(isDown: boolean): Command {
  return (view) => {
    const { doc, selection } = view.state;
    const line = doc.lineAt(selection.main.head);
    const next = isDown ? line.to + 1 : line.from - 1;
    let isBlock = false;
    view.state.field(blocks).between(next, next, () => void (isBlock = true));
    foldedRanges(view.state).between(next, next, () => void (isBlock = false));
    if (!isBlock || !selection.main.empty) {
      return false;
    }
    const { head } = view.moveVertically(selection.main, isDown);
    const edge = view.moveToLineBoundary(selection.main, isDown).head;
    if (doc.lineAt(head).number === line.number && edge !== (isDown ? line.to : line.from)) {
      return false; // the line is wrapped, and goes on
    }
    const entered = doc.lineAt(next);
    const [cell] = tableNodeAt(syntaxTree(view.state), entered) ? cellsOf(entered.text) : [];
    view.dispatch({ selection: { anchor: cell ? entered.from + cell.to : next }, scrollIntoView: true, userEvent: "select" });
    return true;
  };
}
