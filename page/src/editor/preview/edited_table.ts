// Lays out the lines of the table with the caret as rows and cells.
//
// They stay lines of the editor, so typing, undo, suggestions and other people's carets work as in any text.

import { syntaxTree } from "@codemirror/language";
import {
  type EditorState,
  type Line,
  type Range,
  StateField,
  type Transaction,
} from "@codemirror/state";
import { BlockWrapper, Decoration, EditorView, ViewPlugin } from "@codemirror/view";
import { DIRECTION_REACH, directionOf } from "../direction.ts";
import { treeAtSelection } from "../parsed.ts";
import type { Span } from "../places.ts";
import { cellSpan, parseRow, type Row, shownSpan } from "../writing/table_rows.ts";
import { isActive } from "./state.ts";
import { frameAround, hasTableMenu, MOST_ROWS, sidesOf, tableNodeAt } from "./table.ts";
import { Sign } from "./widgets.ts";

/** The span covers whole lines. */
export interface EditedTable extends Span {
  /** The length of the quote and list marks before the head. */
  margin: number;
  rule: Line;
  frame: { class: string; dir: string };
}

const HIDDEN = Decoration.replace({});
const HIDDEN_LINE = Decoration.replace({ block: true });
const SELECTED_BAR = Decoration.replace({ widget: new Sign("span", "marks", "|") });
const ROW = Decoration.line({ class: "table-row", attributes: { role: "row" } });
const GRID = { class: "table-grid", role: "table" };

/** Returns the ends of the selection while the caret is in use. */
export function editedPositions(state: EditorState): number[] {
  const { from, to } = state.selection.main;
  return isActive(state) || state.field(hasTableMenu, false) ? [from, to] : [];
}

function findTables(state: EditorState): EditedTable[] {
  const { doc } = state;
  const lines = editedPositions(state).map((at) => doc.lineAt(at));
  const tables: EditedTable[] = [];
  for (const line of lines) {
    // On a busy machine the parser falls behind, and the table would turn into source between two keys.
    const tree = line.text.includes("|") ? treeAtSelection(state) : syntaxTree(state);
    const node = tableNodeAt(tree, line);
    if (node === null || tables.some(({ to }) => line.to <= to)) {
      continue;
    }
    const [head, last] = [doc.lineAt(node.from), doc.lineAt(node.to)];
    const rule = doc.line(head.number + 1);
    // The table stays source while somebody types its rule.
    if (last.number - head.number <= MOST_ROWS && lines.some(({ from }) => from !== rule.from)) {
      const start = doc.sliceString(head.from, Math.min(last.to, head.from + DIRECTION_REACH));
      const frame = {
        class: `table ${frameAround(node, state)}`,
        dir: directionOf(start) ?? "ltr",
      };
      tables.push({ from: head.from, to: last.to, margin: node.from - head.from, rule, frame });
    }
  }
  return tables;
}

/** Text beside an outer bar adds a cell or ends the table, but a new layout would interrupt the input method. */
function composesAtRowEdge(transaction: Transaction): boolean {
  const { startState, newDoc, changes } = transaction;
  const line = startState.doc.lineAt(startState.selection.main.head);
  return (
    transaction.isUserEvent("input.type.compose") &&
    newDoc.lines === startState.doc.lines &&
    [line.from, line.to].some((at) => changes.touchesRange(at))
  );
}

const editedTables = StateField.define<EditedTable[]>({
  create: findTables,
  update(before, transaction) {
    const { state, changes } = transaction;
    if (composesAtRowEdge(transaction)) {
      return before.map((table) => ({
        ...table,
        from: changes.mapPos(table.from),
        to: changes.mapPos(table.to, 1),
        rule: state.doc.line(table.rule.number),
      }));
    }
    const now = findTables(state);
    return now.length + before.length === 0 ? before : now;
  },
});

export function editedTableAt(state: EditorState, at: number): EditedTable | undefined {
  return state.field(editedTables).find(({ from, to }) => from <= at && at <= to);
}

export function rowIn(table: EditedTable, line: Line): Row {
  return parseRow(line.text, line.from === table.from ? table.margin : undefined);
}

/** The cells cover the whole line, each with the bar after it: the browser would make a column of any rest. */
function decorateRow(state: EditorState, table: EditedTable, line: Line, sides: string[]) {
  const row = rowIn(table, line);
  const selection = state.selection.main;
  const caret = selection.head - line.from;
  const role = line.from === table.from ? "columnheader" : "cell";
  const cells: Range<Decoration>[] = [];
  const bars = [ROW.range(line.from)];
  const hide = (from: number, to: number) => {
    const isSelected = selection.from < line.from + to && selection.to >= line.from + to;
    const hasBar = isSelected && line.text.slice(from, to).includes("|");
    if (from < to) {
      bars.push((hasBar ? SELECTED_BAR : HIDDEN).range(line.from + from, line.from + to));
    }
  };
  const last = Math.max(0, row.cells.length - 1);
  for (let column = 0; column <= last; column++) {
    const cell = cellSpan(row, column);
    const shown = shownSpan(row, column, caret);
    const [from, to] = [column === 0 ? 0 : cell.from, column === last ? line.length : cell.to + 1];
    const hasCaret = from <= caret && caret <= (column === last ? to : cell.to);
    const mark = Decoration.mark({
      class: `cell ${sides[column] ?? ""}${hasCaret ? " has-caret" : ""}`,
      attributes: { role, "aria-colindex": String(column + 1) },
      inclusive: true,
    });
    cells.push(mark.range(line.from + from, line.from + to));
    // An outer bar shows while the caret is outside it.
    if (row.cells.length > 0 && !(hasCaret && caret < cell.from)) {
      hide(from, shown.from);
    }
    if (row.cells.length > 0 && !(hasCaret && caret > cell.to)) {
      hide(shown.to, to);
    }
  }
  return { cells, bars };
}

function decorateRows({ state, viewport }: EditorView) {
  const { doc, selection } = state;
  const rows = state.field(editedTables).flatMap((table) => {
    const sides = sidesOf(table.rule.text);
    // CodeMirror also draws the lines at the selection's ends when they are out of view.
    const numbers = new Set(
      [selection.main.from, selection.main.to].map((at) => doc.lineAt(at).number),
    );
    const last = doc.lineAt(viewport.to).number;
    for (let number = doc.lineAt(viewport.from).number; number <= last; number++) {
      numbers.add(number);
    }
    return [...numbers]
      .map((number) => doc.line(number))
      .filter(({ from }) => table.from <= from && from < table.to && from !== table.rule.from)
      .map((line) => decorateRow(state, table, line, sides));
  });
  const [cells, bars] = [rows.flatMap((row) => row.cells), rows.flatMap((row) => row.bars)];
  return { cells: Decoration.set(cells, true), bars: Decoration.set(bars, true) };
}

const rows = ViewPlugin.define((view) => ({
  shown: decorateRows(view),
  update({ state, startState, viewportChanged, transactions, changes }) {
    if (transactions.some(composesAtRowEdge)) {
      this.shown = { cells: this.shown.cells.map(changes), bars: this.shown.bars.map(changes) };
    } else if (viewportChanged || state.field(editedTables) !== startState.field(editedTables)) {
      this.shown = decorateRows(view);
    }
  },
}));

function wrappers(attributesOf: (table: EditedTable) => Record<string, string>) {
  const wrap = (table: EditedTable) =>
    BlockWrapper.create({ tagName: "div", attributes: attributesOf(table) }).range(
      table.from,
      table.to,
    );
  return EditorView.blockWrappers.from(editedTables, (tables) =>
    BlockWrapper.set(tables.map(wrap)),
  );
}

export const editedTable = [
  editedTables,
  rows,
  wrappers(() => GRID),
  wrappers(({ frame }) => frame),
  EditorView.outerDecorations.of((view) => view.plugin(rows)?.shown.cells ?? Decoration.none),
  EditorView.decorations.of((view) => view.plugin(rows)?.shown.bars ?? Decoration.none),
  EditorView.decorations.from(editedTables, (tables) =>
    Decoration.set(tables.map(({ rule }) => HIDDEN_LINE.range(rule.from, rule.to))),
  ),
  EditorView.editorAttributes.from(editedTables, ({ length }) => ({
    class: length > 0 ? "in-table" : "",
  })),
];
