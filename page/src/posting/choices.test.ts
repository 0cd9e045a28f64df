import assert from "node:assert/strict";
import { test } from "node:test";
import { idOf, isTicked, itemOf, rowsWith, withInheritedTicks } from "./choices.ts";

const row = {
  key: "Book",
  heading: "Hash indexes",
  title: "Hash indexes",
  excerpt: "Keys are in memory.",
  parent: { key: "Book", heading: null, title: "Book" },
  whole: "Keys are in memory. Values are on disk.",
  links: [],
  digest: "0123456789abcdef",
  reason: null,
};

test("without consent, a request has the title alone", () => {
  const choices = { ticks: new Map(), edits: new Map([[idOf(row), "Mine."]]) };
  const sent = Object.entries(itemOf(row, choices, "title")).filter(([, value]) => value !== null);
  assert.deepEqual(Object.keys(Object.fromEntries(sent)), ["key", "heading", "title"]);
  assert.equal(itemOf(row, choices, "beginning").excerpt, "Mine.");
});

test("a whole note is sent only if that was chosen", () => {
  const choices = { ticks: new Map(), edits: new Map() };
  assert.equal(itemOf(row, choices, "beginning").whole, null);
  assert.equal(itemOf(row, choices, "whole").whole, row.whole);
});

test("a tick replaces the first one, unless the title cannot be posted", () => {
  const choices = { ticks: new Map([[idOf(row), true]]), edits: new Map() };
  assert.equal(isTicked({ ...row, reason: "repeated" }, choices), true);
  assert.equal(isTicked({ ...row, reason: "too_long" }, choices), false);
  assert.deepEqual(rowsWith(choices.ticks, true), [{ key: "Book", heading: "Hash indexes" }]);
});

test("what is unticked stays so when the preview changes between notes and headings", () => {
  const note = { ...row, heading: null };
  const other = { ...row, key: "Other" };
  for (const [unticked, heir] of [
    [note, row],
    [row, note],
  ]) {
    const before = { ticks: new Map([[idOf(unticked), false]]), edits: new Map() };
    const after = withInheritedTicks(before, [heir, other]);
    assert.deepEqual([isTicked(heir, after), isTicked(other, after)], [false, true]);
  }
});
