// Keeps the caret and its edits within the cells of a table.
//
// CodeMirror takes a line for one run of text, so it cannot find positions in cells that wrap side by side.

import { EditorSelection, EditorState, findClusterBreak, type Line } from "@codemirror/state";
import { type Command, EditorView, keymap } from "@codemirror/view";
import type { Span } from "../places.ts";
import { type EditedTable, editedTableAt, rowIn } from "../preview/edited_table.ts";
import { difference } from "./table_commands.ts";
import { columnAt, type Row, repairedEdit, shownSpan } from "./table_rows.ts";

/** The span covers the cell's visible text. */
interface Cell extends Span {
  table: EditedTable;
  line: Line;
  row: Row;
  column: number;
}

/** Returns the cell nearest to a position, or to a column in the position's row. */
function cellAt(state: EditorState, at: number, wanted?: number): Cell | null {
  const table = editedTableAt(state, at);
  if (table === undefined) {
    return null;
  }
  const line = state.doc.lineAt(at);
  const row = rowIn(table, line);
  const column = Math.max(
    0,
    Math.min(wanted ?? columnAt(row, at - line.from), row.cells.length - 1),
  );
  const { from, to } = shownSpan(row, column, state.selection.main.head - line.from);
  return { table, line, row, column, from: line.from + from, to: line.from + to };
}

/** Returns the nearest position in the next or the previous line, skipping the rule. */
function beyondRow({ line, table: { rule } }: Cell, isForward: boolean): number {
  const passed = line.number + (isForward ? 1 : -1) === rule.number ? rule : line;
  return isForward ? passed.to + 1 : passed.from - 1;
}

/** Returns each caret position of a cell with its coordinates. */
function stopsIn(view: EditorView, { from, to }: Span) {
  const text = `${view.state.sliceDoc(from, to)} `;
  const stops = [];
  for (let at = from; at <= to; at = from + findClusterBreak(text, at - from)) {
    const box = view.coordsAtPos(at, at === to ? -1 : 1);
    if (box !== null && box.top < box.bottom) {
      stops.push({ at, left: box.left, top: box.top, bottom: box.bottom });
    }
  }
  return stops;
}

/** Returns the position nearest to `x` in the line of text that is nearest to `y`. */
function nearest(stops: ReturnType<typeof stopsIn>, x: number, y: number): number | undefined {
  const [level] = stops
    .map(({ top, bottom }) => (top + bottom) / 2)
    .sort((a, b) => Math.abs(a - y) - Math.abs(b - y));
  const inLine = stops.filter(({ top, bottom }) => top <= (level ?? y) && (level ?? y) <= bottom);
  return inLine.sort((a, b) => Math.abs(a.left - x) - Math.abs(b.left - x))[0]?.at;
}

/** Returns the caret's next position. */
type Motion = (cell: Cell, head: number, view: EditorView) => number;

function vertically(isDown: boolean): Motion {
  return (cell, head, view) => {
    const {
      left = 0,
      top = 0,
      bottom = 0,
    } = view.coordsAtPos(head, head === cell.to ? -1 : 1) ?? {};
    const y = (top + bottom) / 2;
    const further = stopsIn(view, cell).filter((stop) => (isDown ? stop.top > y : stop.bottom < y));
    const beyond = beyondRow(cell, isDown);
    const next = cellAt(view.state, beyond, cell.column);
    const stops = further.length === 0 && next !== null ? stopsIn(view, next) : further;
    return nearest(stops, left, y) ?? next?.to ?? beyond;
  };
}

function sideways(isRight: boolean, byWord = false): Motion {
  return (cell, head, view) => {
    const { state } = view;
    const isForward = isRight === (cell.table.frame.dir === "ltr");
    if (isForward ? head < cell.to : head > cell.from) {
      const moved = view[byWord ? "moveByGroup" : "moveByChar"](state.selection.main, isForward);
      return Math.max(cell.from, Math.min(moved.head, cell.to));
    }
    const column = cell.column + (isForward ? 1 : -1);
    const beyond = beyondRow(cell, isForward);
    const next = column in cell.row.cells ? cellAt(state, head, column) : cellAt(state, beyond);
    return next?.[isForward ? "from" : "to"] ?? beyond;
  };
}

function move(motion: Motion, selects: boolean): Command {
  return (view) => {
    const { anchor, head } = view.state.selection.main;
    const cell = cellAt(view.state, head);
    const wanted = cell && motion(cell, head, view);
    if (wanted !== null) {
      const to = Math.max(0, Math.min(wanted, view.state.doc.length));
      const selection = { anchor: selects ? anchor : to, head: to };
      view.dispatch({ selection, scrollIntoView: true, userEvent: "select" });
    }
    return wanted !== null;
  };
}

function binding(key: string, motion: Motion) {
  const endsSelection = /Left|Right/.test(key); // CodeMirror does that
  const run: Command = (view) =>
    (view.state.selection.main.empty || !endsSelection) && move(motion, false)(view);
  return { key, mac: key.replace("Ctrl", "Alt"), run, shift: move(motion, true) };
}

function pointedAt(view: EditorView, { clientX: x, clientY: y }: MouseEvent) {
  const element = view.root.elementFromPoint(x, y)?.closest(".table-row > .cell");
  const column = Number(element?.getAttribute("aria-colindex")) - 1;
  const cell = element && cellAt(view.state, view.posAtDOM(element), column);
  return cell ? { cell, at: nearest(stopsIn(view, cell), x, y) ?? cell.to } : null;
}

/** A double click selects a word, and a triple click the cell. */
const mouse = EditorView.mouseSelectionStyle.of((view, down) => {
  const start = down.button === 0 ? pointedAt(view, down) : null;
  if (start === null) {
    return null;
  }
  const unit =
    down.detail > 2 ? start.cell : down.detail === 2 ? view.state.wordAt(start.at) : null;
  let first = EditorSelection.range(unit?.from ?? start.at, unit?.to ?? start.at);
  return {
    update({ changes }) {
      first = first.map(changes);
    },
    get(event, extend) {
      const at =
        event === down
          ? first.head
          : (pointedAt(view, event)?.at ?? view.posAtCoords(event, false));
      const anchor = extend
        ? view.state.selection.main.anchor
        : at < first.from
          ? first.to
          : first.from;
      return EditorSelection.single(anchor, at < first.from ? at : Math.max(at, first.to));
    },
  };
});

/** After a tap, the browser may have put the caret behind a hidden bar. */
const touch = EditorView.domEventObservers({
  click(event, view) {
    const { head, empty } = view.state.selection.main;
    const tapped = empty && event.pointerType !== "mouse" ? pointedAt(view, event) : null;
    if (tapped !== null && (head < tapped.cell.from || head >= tapped.cell.to)) {
      view.dispatch({ selection: { anchor: tapped.at }, userEvent: "select.pointer" });
    }
  },
});

/** Typing and deleting in a cell neither add nor remove a column. */
const editsInCell = EditorState.transactionFilter.of((transaction) => {
  const { startState: state } = transaction;
  const { main } = state.selection;
  const events = ["input.type", "delete.backward", "delete.forward", "delete.selection"];
  const userEvent = [...events, ...(main.empty ? [] : ["delete.cut"])].find((each) =>
    transaction.isUserEvent(each),
  );
  const cell = userEvent && cellAt(state, main.head);
  if (!cell || main.from < cell.from || main.to > cell.to) {
    return transaction;
  }
  const edits: (Span & { insert: string })[] = [];
  transaction.changes.iterChanges((from, to, _, __, text) =>
    edits.push({ from, to, insert: text.toString() }),
  );
  const [edit] = edits;
  if (edit === undefined || edits.length > 1) {
    return transaction;
  }
  const { line, row, column } = cell;
  const clipped = (at: number) => Math.max(cell.from, Math.min(at, cell.to));
  const [from, to, insert] = [clipped(edit.from), clipped(edit.to), edit.insert];
  const isClipped = from !== edit.from || to !== edit.to;
  if (isClipped && insert !== "") {
    return transaction;
  }
  const repaired = repairedEdit(row, column, {
    from: from - line.from,
    to: to - line.from,
    insert,
  });
  if (repaired === null && !isClipped) {
    return transaction;
  }
  const changes = repaired ? difference(line.from, line.text, repaired.text) : { from, to, insert };
  const anchor = repaired ? line.from + repaired.caret : from + insert.length;
  return { changes, selection: { anchor }, scrollIntoView: true, userEvent };
});

export const tableCaret = [
  mouse,
  touch,
  editsInCell,
  keymap.of([
    binding("ArrowUp", vertically(false)),
    binding("ArrowDown", vertically(true)),
    binding("ArrowLeft", sideways(false)),
    binding("ArrowRight", sideways(true)),
    binding("Ctrl-ArrowLeft", sideways(false, true)),
    binding("Ctrl-ArrowRight", sideways(true, true)),
    binding("Home", ({ from }) => from),
    binding("End", ({ to }) => to),
  ]),
];
