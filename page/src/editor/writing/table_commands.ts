// Moves the caret in a table, and adds, moves and deletes its rows and columns.

import { isolateHistory } from "@codemirror/commands";
import type { ChangeSpec, EditorState, StateCommand, TransactionSpec } from "@codemirror/state";
import { treeAtSelection } from "../parsed.ts";
import { tableNodeAt } from "../preview/table.ts";
import { around } from "./commands.ts";
import {
  cellSpan,
  columnAt,
  padded,
  parseRow,
  type Row,
  withColumn,
  withoutColumn,
  withSwapped,
  wordsSpan,
  writeRow,
} from "./table_rows.ts";

/** Indexes of rows. */
const [HEAD, RULE, FIRST] = [0, 1, 2];

interface Table {
  state: EditorState;
  /** The number of its first line. */
  first: number;
  /** With the head and the rule. */
  rows: Row[];
  width: number;
  /** The cell with the caret. */
  row: number;
  column: number;
  /** Whether the caret is behind the last bar of its row. */
  isBehind: boolean;
}

/** Returns null if it does not apply. */
type Edit = (table: Table) => TransactionSpec | null;

function tableAt(state: EditorState): Table | null {
  const { doc } = state;
  const { from, to, head } = state.selection.main;
  const line = doc.lineAt(head);
  const node = tableNodeAt(treeAtSelection(state), line);
  if (node === null || from < line.from || to > line.to) {
    return null;
  }
  const top = doc.lineAt(node.from);
  const rows = [...doc.iterLines(top.number, doc.lineAt(node.to).number + 1)].map((text, index) =>
    index === HEAD ? parseRow(text, node.from - top.from) : parseRow(text),
  );
  const row = line.number - top.number;
  const own = rows[row] as Row;
  const width = rows[RULE]?.cells.length ?? 1;
  const at = columnAt(own, from - line.from);
  const column = Math.max(0, Math.min(at, own.cells.length - 1, width - 1));
  return { state, first: top.number, rows, width, row, column, isBehind: at >= own.cells.length };
}

/** Whether the selection is within one cell, and not outside the bars of its row. */
export function isInCell(state: EditorState): boolean {
  const table = tableAt(state);
  const row = table?.rows[table.row];
  if (!table || !row) {
    return false;
  }
  const { from, to } = state.selection.main;
  const start = state.doc.lineAt(from).from;
  const cell = cellSpan(row, columnAt(row, from - start));
  return !table.isBehind && from - start >= cell.from && to - start <= cell.to;
}

function command(edit: Edit): StateCommand {
  return ({ state, dispatch }) => {
    const table = tableAt(state);
    const spec = table && edit(table);
    if (spec !== null) {
      const step = spec.changes && { userEvent: "input", annotations: isolateHistory.of("full") };
      dispatch(state.update({ ...spec, ...step, scrollIntoView: true }));
    }
    return spec !== null;
  };
}

/** Returns where a row's line ends, before its CR. */
function endOf({ state, first }: Table, row: number): number {
  const { to, text } = state.doc.line(first + row);
  return to - Number(text.endsWith("\r"));
}

/** Returns the smallest change of a line, so that what others type in it at the same time stays. */
export function difference(from: number, before: string, after: string): ChangeSpec {
  const [old, now] = [[...before], [...after]];
  let [same, sameAtEnd] = [0, 0];
  const shorter = Math.min(old.length, now.length);
  while (same < shorter && old[same] === now[same]) {
    same++;
  }
  while (same + sameAtEnd < shorter && old.at(-1 - sameAtEnd) === now.at(-1 - sameAtEnd)) {
    sameAtEnd++;
  }
  const start = from + old.slice(0, same).join("").length;
  const middle = (letters: string[]) => letters.slice(same, letters.length - sameAtEnd).join("");
  return { from: start, to: start + middle(old).length, insert: middle(now) };
}

/** Rewrites the rows that differ, and goes to a cell. `selects` its words, or puts the caret after them. */
function rewrite(
  table: Table,
  rows: readonly Row[],
  [row, column]: [row: number, column: number],
  selects = false,
): TransactionSpec {
  const { state, first } = table;
  const target = padded(rows[row] as Row, column + 1);
  const changes = state.changes(
    rows.with(row, target).map((each, index) => {
      const { from, text } = state.doc.line(first + index);
      return each === table.rows[index] ? [] : difference(from, text, writeRow(each));
    }),
  );
  const start = changes.mapPos(state.doc.line(first + row).from, -1);
  const { from, to } = wordsSpan(target, column);
  const selection = { anchor: start + (selects ? from : to), head: start + to };
  return changes.empty ? { selection } : { changes, selection };
}

function addRow(table: Table, after: number, column: number): TransactionSpec {
  const { margin } = table.rows[RULE] as Row;
  const empty = parseRow(`${margin}|${"  |".repeat(table.width)}`);
  const from = endOf(table, after);
  const anchor = from + 1 + wordsSpan(empty, column).from;
  return { changes: { from, insert: `\n${writeRow(empty)}` }, selection: { anchor } };
}

function deleteRow(table: Table): TransactionSpec | null {
  const { state, first, rows, row, column } = table;
  if (row < FIRST) {
    return null;
  }
  const changes = state.changes({ from: endOf(table, row - 1), to: endOf(table, row) });
  const next = row + 1 < rows.length ? row + 1 : row === FIRST ? HEAD : row - 1;
  const cells = rows[next] as Row;
  const { to } = wordsSpan(cells, Math.max(0, Math.min(column, cells.cells.length - 1)));
  return { changes, selection: { anchor: changes.mapPos(state.doc.line(first + next).from + to) } };
}

function moveRow(table: Table, by: 1 | -1): TransactionSpec | null {
  const { rows, row, column } = table;
  const [own, other] = [rows[row] as Row, rows[row + by]];
  if (other === undefined || Math.min(row, row + by) < FIRST) {
    return null;
  }
  // The last line of a text has no CR.
  const swapped = rows
    .with(row, { ...other, end: own.end })
    .with(row + by, { ...own, end: other.end });
  return rewrite(table, swapped, [row + by, column]);
}

/** The rule has no words, so from there the caret goes to the head. */
const rowOf = ({ row }: Table) => (row === RULE ? HEAD : row);

function addColumn(table: Table, at: number): TransactionSpec {
  const dashes = table.rows[RULE]?.cells[0]?.endsWith(" ") ? " --- " : "---";
  const rows = table.rows.map((row, index) => withColumn(row, at, index === RULE ? dashes : "  "));
  return rewrite(table, rows, [rowOf(table), at]);
}

function moveColumn(table: Table, by: 1 | -1): TransactionSpec | null {
  const { column, width } = table;
  const at = Math.min(column, column + by);
  if (at < 0 || at + 1 >= width) {
    return null;
  }
  const rows = table.rows.map((row) => withSwapped(row, at));
  return rewrite(table, rows, [rowOf(table), column + by]);
}

function deleteColumn(table: Table): TransactionSpec | null {
  const { column, width } = table;
  if (width < 2) {
    return null;
  }
  const rows = table.rows.map((row) => withoutColumn(row, column));
  return rewrite(table, rows, [rowOf(table), Math.min(column, width - 2)]);
}

/** Sets the colons around a column's dashes in the rule. */
function align(table: Table, before: string, after: string): TransactionSpec {
  const { rows, column } = table;
  const rule = rows[RULE] as Row;
  const dashes = (rule.cells[column] ?? "").replace(/:?(-+):?/, `${before}$1${after}`);
  const aligned = { ...rule, cells: rule.cells.with(column, dashes) };
  return rewrite(table, rows.with(RULE, aligned), [rowOf(table), column]);
}

/** Inserts an empty table below the caret's line, or below its table, code or formula. */
export const insertTable: StateCommand = ({ state, dispatch }) => {
  const { doc } = state;
  const block =
    around(state, /^(?:FencedCode|FormulaBlock)$/) ??
    tableNodeAt(treeAtSelection(state), doc.lineAt(state.selection.main.to));
  const line = doc.lineAt(block?.to ?? state.selection.main.to);
  const hasWords = (number: number) =>
    number >= 1 && number <= doc.lines && /[^\s>]/.test(doc.line(number).text);
  const newLine = `\n${/^(?: *> ?)*/.exec(line.text)?.[0]}`;
  const before = newLine.repeat(hasWords(line.number) ? 2 : Number(hasWords(line.number - 1)));
  const after = line.number === doc.lines || hasWords(line.number + 1) ? newLine : "";
  const insert = before + ["|  |  |", "| --- | --- |", "|  |  |"].join(newLine) + after;
  const from = line.to - Number(line.text.endsWith("\r"));
  dispatch(
    state.update({
      changes: { from, insert },
      selection: { anchor: from + before.length + "| ".length },
      scrollIntoView: true,
      userEvent: "input",
      annotations: isolateHistory.of("full"),
    }),
  );
  return true;
};

/** Each returns false where it does not apply, such as above the head. */
export const tableCommands = {
  rowAbove: command((at) => (at.row < FIRST ? null : addRow(at, at.row - 1, at.column))),
  rowBelow: command((at) => addRow(at, Math.max(at.row, RULE), at.column)),
  rowUp: command((table) => moveRow(table, -1)),
  rowDown: command((table) => moveRow(table, 1)),
  deleteRow: command(deleteRow),
  columnBefore: command((table) => addColumn(table, table.column)),
  columnAfter: command((table) => addColumn(table, table.column + 1)),
  columnBack: command((table) => moveColumn(table, -1)),
  columnForward: command((table) => moveColumn(table, 1)),
  alignStart: command((table) => align(table, ":", "")),
  alignCenter: command((table) => align(table, ":", ":")),
  alignEnd: command((table) => align(table, "", ":")),
  deleteColumn: command(deleteColumn),
} satisfies Record<string, StateCommand>;

/** Changes nothing; returns whether the selection is within one row of a table. */
export const isInTable: StateCommand = ({ state }) => tableAt(state) !== null;

/** Selects the next cell, or the one before. After the last one, a new row begins. */
export function moveToCell(isNext: boolean): StateCommand {
  return command((table) => {
    const { rows, row, column, width, isBehind } = table;
    const go = (...cell: [number, number]) => rewrite(table, rows, cell, true);
    const lastOf = (index: number) =>
      Math.max(0, Math.min(width, rows[index]?.cells.length ?? 0) - 1);
    if (isNext) {
      const below = Math.max(row + 1, FIRST);
      if (row !== RULE && column + 1 < width) {
        return go(row, column + 1);
      }
      return below < rows.length ? go(below, 0) : addRow(table, rows.length - 1, 0);
    }
    if (row !== RULE && (isBehind || column > 0)) {
      return go(row, isBehind ? column : column - 1);
    }
    const above = row <= FIRST ? HEAD : row - 1;
    return row === HEAD ? null : go(above, lastOf(above));
  });
}

/** Goes to the cell below, or to a new row. In an empty last row, it leaves the table. */
export const moveDown = command((table) => {
  const { state, first, rows, row, isBehind } = table;
  const own = rows[row] as Row;
  const line = state.doc.line(first + row);
  const isLast = row === rows.length - 1;
  const isAtStart = state.selection.main.to <= line.from + own.margin.length;
  const isProse = own.cells.length < 2 && !own.hasFirstBar && !own.hasLastBar;
  // In a table without outer bars, no first bar tells that the next row is typed with its bars.
  const isTyped =
    !own.hasFirstBar && !own.hasLastBar && state.selection.main.from >= endOf(table, row);
  if ((row === HEAD && isAtStart) || (isLast && (isProse || isTyped))) {
    return null;
  }
  if (isLast && row >= FIRST && own.cells.every((cell) => cell.trim() === "")) {
    // Without an empty line between them, what is typed next would be a row.
    const insert = `${own.margin.trimEnd()}\n${own.margin}`;
    const changes = { from: line.from, to: endOf(table, row), insert };
    return { changes, selection: { anchor: line.from + insert.length } };
  }
  const [below, column] = [Math.max(row + 1, FIRST), isBehind ? 0 : table.column];
  return below < rows.length
    ? rewrite(table, rows, [below, column], true)
    : addRow(table, rows.length - 1, column);
});

/** A new line would cut the row, so a cell gets `<br>`. */
export const breakInCell: StateCommand = (target) => {
  const { state, dispatch } = target;
  const table = tableAt(state);
  if (table === null || table.isBehind || table.row === RULE) {
    return moveDown(target);
  }
  dispatch(state.update(state.replaceSelection("<br>"), { userEvent: "input" }));
  return true;
};
