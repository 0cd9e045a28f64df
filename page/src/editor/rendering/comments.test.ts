import "../../texts/load_for_tests.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { withoutComments } from "./comments.ts";

test("a comment is removed, wherever it begins and ends", () => {
  for (const [text, shown] of [
    ["a %%x%% b", "a  b"],
    ["a <!-- x --> b", "a  b"],
    ["a\n%%\nx\n\nx\n%%\nb", "a\nb"],
    ["a\n\n<!--\nx\n\nx\n--> b", "a\n\n b"],
    ["a %% x\n\nx %% b", "a  b"],
    ["a %% x\n\nx\n%%\nb", "a \nb"],
    ["a\n\n%%\nx\n\nx", "a\n\n"],
    ["50%% more\n\na %%x%% b", "50%% more\n\na  b"],
    ["# a %%x%%\n\n> - b %%`x`%%\n\n| c %%x%% |\n|---|", "# a \n\n> - b \n\n| c  |\n|---|"],
    ["<div>a %%x%% <!-- x --></div>", "<div>a  </div>"],
    ["[a %%x%%](https://a.invalid)", "[a ](https://a.invalid)"],
    ["a\r\n\r\n%%\r\nx\r\n%%\r\nb", "a\r\n\r\n\r\nb"],
  ] as const) {
    assert.equal(withoutComments(text), shown);
  }
});

test("marks in code, and marks without a partner, are text", () => {
  for (const text of [
    "`%%a%%` `<!-- b -->`",
    "```\n%%a%%\n```",
    "    %%a%%",
    "a <!-- b",
    "5%% a",
  ]) {
    assert.equal(withoutComments(text), text);
  }
});
