// One row of a Markdown table, cut at its bars. Written again, it is the same line.

/** A bar in `[[note|words]]` ends no cell. */
const CELL = /((?:\[\[[^[\]|]*[^\s[\]|]\|[^[\]|]*\]\]|\\.?|[^|\\])*)(?:\||$)/g;

export interface Row {
  /** The marks of the quotes and lists around the table. */
  margin: string;
  hasFirstBar: boolean;
  /** With their blanks. */
  cells: readonly string[];
  hasLastBar: boolean;
  /** Blanks and a CR. */
  end: string;
}

/** `start` is where the row begins in its line, if a list's mark may precede it. */
export function parseRow(line: string, start = /^[\s>]*/.exec(line)?.[0].length ?? 0): Row {
  const written = line.slice(start).trimEnd();
  const hasFirstBar = written.startsWith("|");
  const found = [...written.slice(Number(hasFirstBar)).matchAll(CELL)].filter(([all]) => all);
  const last = found.at(-1);
  return {
    margin: line.slice(0, start),
    hasFirstBar,
    cells: found.map(([, cell = ""]) => cell),
    hasLastBar: last !== undefined && last[0] !== last[1],
    end: line.slice(start + written.length),
  };
}

export function writeRow({ margin, hasFirstBar, cells, hasLastBar, end }: Row): string {
  return `${margin}${hasFirstBar ? "|" : ""}${cells.join("|")}${hasLastBar ? "|" : ""}${end}`;
}

/** Returns a row with other cells. A new cell at an edge gets a bar: it may be empty, or look like a list. */
export function withCells(row: Row, cells: readonly string[]): Row {
  const isAlone = cells.length < 2;
  const isOpen = (cell: string) => /(?<!\\)(?:\\\\)*\\$/.test(cell); // it would escape its bar
  return {
    ...row,
    cells: cells.length === 0 ? ["  "] : cells.map((cell) => (isOpen(cell) ? `${cell} ` : cell)),
    hasFirstBar: row.hasFirstBar || isAlone || cells[0] !== row.cells[0],
    hasLastBar: row.hasLastBar || isAlone || cells.at(-1) !== row.cells.at(-1),
  };
}

/** Returns a row that has at least so many cells. */
export function padded(row: Row, count: number): Row {
  const missing = count - row.cells.length;
  return missing > 0 ? withCells(row, [...row.cells, ...Array(missing).fill("  ")]) : row;
}

export function withColumn(row: Row, at: number, cell: string): Row {
  return at > row.cells.length ? row : withCells(row, row.cells.toSpliced(at, 0, cell));
}

export function withoutColumn(row: Row, at: number): Row {
  return at < row.cells.length ? withCells(row, row.cells.toSpliced(at, 1)) : row;
}

/** Swaps the cell at a column with the next one. */
export function withSwapped(row: Row, at: number): Row {
  if (at >= row.cells.length) {
    return row;
  }
  const [first = "", second = "  "] = row.cells.slice(at);
  return withCells(row, row.cells.toSpliced(at, 2, second, first));
}

/** Returns where a cell is in its line, with its blanks. */
export function cellSpan(row: Row, column: number): { from: number; to: number } {
  const before = row.cells.slice(0, column).reduce((sum, cell) => sum + cell.length + 1, 0);
  const from = row.margin.length + Number(row.hasFirstBar) + before;
  return { from, to: from + (row.cells[column]?.length ?? 0) };
}

/** Returns where the words of a cell are; in an empty one, after its first blank. */
export function wordsSpan(row: Row, column: number): { from: number; to: number } {
  const cell = row.cells[column] ?? "";
  const blanks = cell.trim() === "" ? Math.min(1, cell.length) : cell.search(/\S/);
  const from = cellSpan(row, column).from + blanks;
  return { from, to: from + cell.trim().length };
}

/** Returns the column at a place in the line; beyond the last bar, the number of cells. */
export function columnAt(row: Row, at: number): number {
  let end = cellSpan(row, 0).from - 1;
  const column = row.cells.findIndex((cell) => {
    end += cell.length + 1;
    return at <= end;
  });
  return column < 0 ? row.cells.length : column;
}

/** Returns the span of a cell's words, and of its blanks up to the caret. */
export function shownSpan(row: Row, column: number, caret: number): { from: number; to: number } {
  const [cell, words] = [cellSpan(row, column), wordsSpan(row, column)];
  const hasCaret = cell.from <= caret && caret <= cell.to;
  return hasCaret ? { from: Math.min(words.from, caret), to: Math.max(words.to, caret) } : words;
}

/** Returns the line and the caret after an edit that would split or remove its cell, or null if it does neither. */
export function repairedEdit(
  row: Row,
  column: number,
  { from, to, insert }: { from: number; to: number; insert: string },
): { text: string; caret: number } | null {
  const line = writeRow(row);
  if (
    insert === "|" &&
    column === 0 &&
    row.hasLastBar &&
    row.cells.every((cell) => cell.trim() === "")
  ) {
    // Enter has offered an empty row, but somebody types their own.
    const text = `${row.margin}|`;
    return { text: text + row.end, caret: text.length };
  }
  // Somebody may be typing a new row with its bars.
  const isUnfinished =
    !row.hasLastBar && column >= row.cells.length - 1 && (column === 0 || insert !== "");
  const edited = line.slice(row.margin.length, from) + insert + line.slice(to);
  const { cells, hasLastBar } = parseRow(edited.trimStart(), 0);
  const isIntact = cells.length === row.cells.length && hasLastBar === row.hasLastBar;
  if (isUnfinished || (isIntact && !insert.includes("|"))) {
    return null;
  }
  const cell = cellSpan(row, column);
  const escaped = (text: string) =>
    text.replace(/\\.|\|/g, (sign) => (sign === "|" ? "\\|" : sign));
  const before = escaped(line.slice(cell.from, from) + insert);
  const repaired = withCells(
    row,
    row.cells.with(column, escaped(before + line.slice(to, cell.to))),
  );
  return { text: writeRow(repaired), caret: cellSpan(repaired, column).from + before.length };
}
