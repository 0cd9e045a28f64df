import assert from "node:assert/strict";
import { test } from "node:test";
import { en } from "./en.ts";
import { ago, day, dayName } from "./texts.ts";
import { wholeSentence } from "./words.ts";

test("times are said as people say them", () => {
  const now = Date.parse("2026-12-23T12:00:00Z");
  assert.equal(ago("2026-12-22T12:00:00Z", now), "yesterday");
  assert.equal(ago("2026-04-20T12:00:00Z", now), "8 months ago");
  assert.equal(ago("2026-12-23T12:00:05Z", now), "now"); // another device's clock is ahead
});

test("days are named on 29 February, 31 December and a month's first day", () => {
  const at = (time: string) => new Date(time).toISOString(); // from local time
  for (const [today, before, name] of [
    ["2028-02-29", "2028-02-28", "February 29"],
    ["2028-03-01", "2028-02-29", "March 1"],
    ["2028-12-31", "2028-12-30", "December 31"],
    ["2029-01-01", "2028-12-31", "January 1"],
  ]) {
    const now = Date.parse(`${today}T00:01`);
    assert.equal(day(at(`${today}T23:59`)), name);
    assert.equal(dayName(at(`${today}T00:00`), now), "Today");
    assert.equal(dayName(at(`${before}T23:59`), now), "Yesterday");
  }
});

test("relations are said as people say them", () => {
  const { outgoing, incoming } = en.thought;
  assert.deepEqual([outgoing("child"), incoming("child")], ["child", "parent"]);
  assert.deepEqual([outgoing("belongs_to"), incoming("answers")], ["this belongs to it", "answers this"]);
  assert.deepEqual([outgoing("source"), incoming("source")], ["source", "this is its source"]);
  assert.equal(outgoing("constructor"), "constructor"); // people name types as they like
});

test("what is wrong with a field is a whole sentence", () => {
  assert.equal(wholeSentence("must not be empty"), "Must not be empty.");
  assert.equal(wholeSentence("word 3 is not in the word list"), "Word 3 is not in the word list.");
  assert.equal(wholeSentence("There is no such device."), "There is no such device.");
});
