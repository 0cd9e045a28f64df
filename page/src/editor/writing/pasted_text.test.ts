import assert from "node:assert/strict";
import { test } from "node:test";
import { cellText, fitted } from "./pasted_text.ts";
import { parseRow } from "./table_rows.ts";

test("no text ends its cell", () => {
  const signs = ["", "a", "|", "\\", "\n", " ", "[[b|c]]"];
  for (const text of signs.flatMap((a) => signs.flatMap((b) => signs.map((c) => a + b + c)))) {
    const row = `|x${cellText(text)}|y|`;
    assert.deepEqual([parseRow(row).cells.length, row.includes("\n")], [2, false], row);
  }
});

test("a cell keeps lines, bars and the blanks around one line", () => {
  const texts = ["a  \n\nb\n", " a|b ", "a\\|b", "5\n"];
  assert.deepEqual(texts.map(cellText), ["a<br>b", " a\\|b ", "a\\|b", "5"]);
});

test("blocks stay blocks between words", () => {
  const between = { before: "See", after: "here" };
  assert.equal(fitted("```\na\n```", "a", between), "\n\n```\na\n```\n\n");
  assert.equal(fitted("- a\n- b", "a\nb", between), "\n\n- a\n- b");
  assert.equal(fitted("| a |\n| --- |", "a", { before: "", after: "" }), "| a |\n| --- |\n");
});

test("words of a heading or an item join their line", () => {
  assert.equal(fitted("## Roof", " Roof ", { before: "The", after: "leaks" }), " Roof ");
  assert.equal(fitted("## Roof", "Roof", { before: "", after: "" }), "## Roof");
  assert.equal(fitted("- a\n- b", "a\nb", { before: "- ", after: "" }), "a\n- b");
});
