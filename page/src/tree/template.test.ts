import assert from "node:assert/strict";
import { test } from "node:test";
import { formatted, localeOfNames } from "./date_formats.ts";
import { dayOf, filled, filledProperties, mergedProperties } from "./template.ts";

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

test("all tokens and locales are known", () => {
  assert.equal(formatted("h:mm a, LL, DDDD", LATE, "en"), "11:07 pm, March 5, 2026, 064");
  assert.match(formatted("Z", LATE, "en"), /^[-+]\d\d:\d\d$/);
  assert.equal(formatted("dddd", LATE, "fr-FR"), "jeudi");
});

test("a vault's own names decide the locale, whatever the browser's is", () => {
  const name = (names: string[], own: string, format = "YYYY-MM-DD dddd") => formatted(format, LATE, localeOfNames(format, names, [own]));
  assert.equal(name(["2026-03-02 lundi", "2026-03-03 mardi", "2026-03-04 Wednesday", "Plan 9"], "de"), "2026-03-05 jeudi");
  assert.equal(name(["2026-03-02 Monday"], "fr-FR"), "2026-03-05 Thursday");
  assert.equal(name([], "fr-FR"), "2026-03-05 jeudi");
  assert.equal(name(["Plan 9"], "xx"), "2026-03-05 Thursday");
  assert.equal(name(["2026-03-02"], "ar", "YYYY-MM-DD"), "2026-03-05");
});

test("among locales that fit equally, a widely used language without a region wins", () => {
  assert.equal(localeOfNames("YYYY/MMMM", ["2026/Dezember"], ["en"]), "de");
  assert.equal(localeOfNames("YYYY/MMMM", ["2026/Dezember"], ["en", "de-AT"]), "de-AT");
  assert.equal(localeOfNames("gggg-ww", ["2026-53"], ["en", "en-GB"]), "en-GB");
});

test("a vault's formats count where a field has none", () => {
  const formats = { date: "D.M.YYYY", time: "" };
  const text = filled("{{date}} {{time}} {{date:YY}}", new Date(2026, 2, 5, 9), "en", "", formats);
  assert.equal(text, "5.3.2026 09:00 26");
});

test("a template adds properties and items, and overwrites nothing", () => {
  const own = { status: "done", tags: ["a"], due: null, by: "me", count: 0 };
  const given = { status: "open", tags: ["a", "b"], due: "soon", by: ["you"], count: 1, rating: null };
  assert.deepEqual(mergedProperties(own, given), { tags: ["a", "b"], due: "soon", rating: null });
  assert.deepEqual(mergedProperties(own, own), {});
});
