import assert from "node:assert/strict";
import { test } from "node:test";
import { EditorState, type StateCommand } from "@codemirror/state";
import { language, parser } from "../markdown_language.ts";
import { cellsOf } from "../preview/table.ts";
import { lineEnds } from "./line_ends.ts";
import { breakInCell, insertTable, moveDown, moveToCell, tableCommands } from "./table_commands.ts";

/** Returns a text after a command. `‹` and `›` hold the selection; `‹` alone is the caret. */
function after(command: StateCommand, written: string): string {
  const anchor = written.indexOf("‹");
  let state = EditorState.create({
    doc: written.replace(/[‹›]/g, ""),
    selection: { anchor, head: Math.max(anchor, written.indexOf("›") - 1) },
    extensions: [language, lineEnds],
  });
  command({
    state,
    dispatch: (transaction) => {
      state = transaction.state;
    },
  });
  const { from, to } = state.selection.main;
  const selected = from < to ? `${state.sliceDoc(from, to)}›` : "";
  return `${state.sliceDoc(0, from)}‹${selected}${state.sliceDoc(to)}`;
}

test("Tab selects the next cell, also an empty or a missing one", () => {
  const [next, back] = [moveToCell(true), moveToCell(false)];
  assert.equal(after(next, "|a|b‹|\n|-|-|\n| x\\|y ||"), "|a|b|\n|-|-|\n| ‹x\\|y› ||");
  assert.equal(after(next, "|a|b|\n|-|-|\n| x‹ ||"), "|a|b|\n|-|-|\n| x |‹|");
  assert.equal(after(next, "|a|b|\n|-|-|\n| x‹ |"), "|a|b|\n|-|-|\n| x | ‹ |");
  assert.equal(after(next, "|a‹|\r\n|-|\r\n"), "|a|\r\n|-|\r\n| ‹ |\r\n");
  assert.equal(after(back, "|a|b|\n|-|-|\n|‹x›|y|"), "|a|‹b›|\n|-|-|\n|x|y|");
});

test("Enter goes down, adds a row, and leaves an empty one", () => {
  assert.equal(after(moveDown, "|a|b‹|\n|-|-|\n|x|y|"), "|a|b|\n|-|-|\n|x|‹y›|");
  assert.equal(after(moveDown, "|a|b|\n|-|-|\n|x|y‹|"), "|a|b|\n|-|-|\n|x|y|\n|  | ‹ |");
  assert.equal(after(moveDown, "|a|b|\n|-|-|‹"), "|a|b|\n|-|-|\n| ‹ |  |");
  assert.equal(after(moveDown, "|a|\r\n|-|\r\n| ‹ |\r\n"), "|a|\r\n|-|\r\n\r\n‹\r\n");
  assert.equal(after(moveDown, "> |a|\n> |-|\n> | ‹ |"), "> |a|\n> |-|\n>\n> ‹");
  assert.equal(after(moveDown, "‹|a|\n|-|"), "‹|a|\n|-|");
  assert.equal(after(breakInCell, "|a‹|\n|-|"), "|a<br>‹|\n|-|");
});

test("a column takes its alignment along, and the rest keeps its blanks", () => {
  assert.equal(
    after(tableCommands.columnForward, "| a‹  | b |\n|:--|--:|\n| [[n|w]]   |2|"),
    "| b | a‹  |\n|--:|:--|\n|2| [[n|w]]   |",
  );
  assert.equal(after(tableCommands.deleteColumn, "a‹ | b\n--|--\n1 | - 2"), "| b‹|\n|--|\n| - 2|");
});

const WORDS = ["a", "x\\|y", "[[n|w]]", "[[n\\|w]]", "", "🙂", "🙃", "- 1", "`c`"];
const MARGINS = [
  ["", ""],
  ["> ", "> "],
  ["- ", "  "],
  ["> 1. ", ">    "],
] as const;

test("random edits do to the text what they do to a grid", () => {
  let seed = 7;
  const below = (count: number) => {
    seed = (seed * 48271) % 2147483647;
    return seed % count;
  };
  const pick = <T>(all: readonly T[]) => all[below(all.length)] as T;
  for (let round = 0; round < 1500; round++) {
    const [width, [start, margin], end] = [1 + below(4), pick(MARGINS), pick(["\n", "\r\n"])];
    const body = Array.from({ length: 1 + below(4) }, () =>
      Array.from({ length: 1 + below(width) }, () => pick(WORDS)),
    );
    const grid = [Array.from({ length: width }, (_, index) => `h${index}`), ...body];
    const row = below(grid.length);
    const column = below(grid[row]?.length ?? 0);
    const lines = grid.map((cells, y) => {
      const blank = pick(["", " ", "  "]);
      const all = cells.map((cell, x) => blank + cell + (y === row && x === column ? "‹" : ""));
      const isBare = cells.length > 1 && [cells[0], cells.at(-1)].every((each) => each === "a");
      return isBare ? all.join("|").trim() : `|${all.join(`${blank}|`)}|`;
    });
    lines.splice(1, 0, `|${"---|".repeat(width)}`);
    const table = lines.map((line, index) => (index === 0 ? start : margin) + line);
    const text = ["Before.", "", ...table, ...pick([[], ["", "After."]])].join(end);

    const name = pick(Object.keys(tableCommands)) as keyof typeof tableCommands;
    const full = grid.map((cells) => Array.from({ length: width }, (_, x) => cells[x] ?? ""));
    const swap = <T>(all: T[], at: number, least: number) =>
      at < least || at + 1 >= all.length
        ? all
        : all.toSpliced(at, 2, all[at + 1] as T, all[at] as T);
    const empty: string[] = Array(width).fill("");
    const wanted = {
      rowAbove: row === 0 ? full : full.toSpliced(row, 0, empty),
      rowBelow: full.toSpliced(row + 1, 0, empty),
      rowUp: swap(full, row - 1, 1),
      rowDown: swap(full, row, 1),
      deleteRow: row === 0 ? full : full.toSpliced(row, 1),
      columnBefore: full.map((cells) => cells.toSpliced(column, 0, "")),
      columnAfter: full.map((cells) => cells.toSpliced(column + 1, 0, "")),
      columnBack: full.map((cells) => swap(cells, column - 1, 0)),
      columnForward: full.map((cells) => swap(cells, column, 0)),
      alignStart: full,
      alignCenter: full,
      alignEnd: full,
      deleteColumn: width === 1 ? full : full.map((cells) => cells.toSpliced(column, 1)),
    }[name];

    const now = after(tableCommands[name], text).replace("‹", "");
    const story = JSON.stringify({ name, text, now });
    const read: string[][] = [];
    parser.parse(now).iterate({
      enter({ name: kind, from, to }) {
        if (kind === "TableHeader" || kind === "TableRow") {
          const cells = cellsOf(now.slice(from, to)).map((each) =>
            now.slice(from + each.from, from + each.to),
          );
          read.push((wanted[0] ?? []).map((_, x) => cells[x] ?? ""));
        }
      },
    });
    assert.deepEqual(read, wanted, story);
    assert.ok(!/[\r\n]/.test(now.replaceAll(end, "")), story);
    assert.equal(now.endsWith(`${end}${end}After.`), text.endsWith("After."), story);
    if (/row/i.test(name)) {
      const kept = new Set(now.split(end));
      const gone = table.filter((line) => !kept.has(line.replace("‹", "")));
      assert.ok(gone.length <= Number(name === "deleteRow"), story);
    }
  }
});

test("a new table has empty lines around it, and cuts no block", () => {
  const table = "| ‹ |  |\n| --- | --- |\n|  |  |";
  assert.equal(after(insertTable, "‹"), `${table}\n`);
  assert.equal(after(insertTable, "a‹b\nc"), `ab\n\n${table}\n\nc`);
  assert.equal(after(insertTable, "a\r\n‹\r\nc"), `a\n\n${table}\n\nc`.replaceAll("\n", "\r\n"));
  assert.equal(after(insertTable, "|a‹|\n|-|\n\nc"), `|a|\n|-|\n\n${table}\n\nc`);
  assert.equal(after(insertTable, "```\n‹a\n```"), `\`\`\`\na\n\`\`\`\n\n${table}\n`);
  assert.equal(after(insertTable, "> a‹\n"), `> a\n> \n${table.replace(/^/gm, "> ")}\n`);
});

test("aligning a column changes only its dashes", () => {
  assert.equal(after(tableCommands.alignEnd, "|a|b‹|\n|-| :-- |"), "|a|b‹|\n|-| --: |");
  assert.equal(after(tableCommands.alignCenter, "a‹|b\n-|-"), "a‹|b\n:-:|-");
});
