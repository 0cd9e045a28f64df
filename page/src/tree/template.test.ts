import assert from "node:assert/strict";
import { test } from "node:test";
import { dayOf, filled, filledProperties, formatted } from "./template.ts";

const LATE = new Date(2026, 2, 5, 23, 7);

test("a day is that of the person, also late at night", () => {
  assert.equal(dayOf(LATE), "2026-03-05");
});

test("a template gets the date and the time in the forms that it names", () => {
  assert.equal(filled("# {{title}} {{ time }} {{other}}", LATE, "en"), "# 2026-03-05 23:07 {{other}}");
  assert.equal(filled("{{date:dddd, D MMMM YY [at] h:mm A}}", LATE, "en"), "Thursday, 5 March 26 at 11:07 PM");
  assert.equal(filled("{{date:dddd}}", LATE, "de"), "Donnerstag");
  assert.deepEqual(filledProperties({ tags: ["{{date:YYYY}}"], mood: 3 }, LATE, "en"), { tags: ["2026"], mood: 3 });
});

test("a daily note is named as Moment.js does it", () => {
  assert.equal(formatted("YYYY/[Q]Q/dd, MMMM Do", LATE, "en"), "2026/Q1/Th, March 5th");
  assert.equal(formatted("Do", new Date(2026, 0, 22), "en"), "22nd");
  assert.equal(formatted("GGGG-[W]WW gggg-w", new Date(2027, 0, 1), "en"), "2026-W53 2027-1");
  assert.equal(filled("# {{title}}", LATE, "en", "5 March"), "# 5 March");
});
