// Prints the locale data of Moment.js as JSON, with which the daemon writes dates as Obsidian does:
//
//     node page/date_locales.js > daemon/core/date_locales.json
//
// `daemon/core/date_formats.py` describes the fields. Functions of a locale become tables.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

const require = createRequire(import.meta.url);
/** @type {any} Its types lack the eras. */
const moment = require("moment");
require("moment/min/locales.js");

const NAMES = {
  MMMM: "months",
  MMM: "monthsShort",
  dddd: "weekdays",
  ddd: "weekdaysShort",
  dd: "weekdaysMin",
};
const LARGEST = { M: 12, Q: 4, D: 31, DDD: 366, d: 6, w: 53, W: 53 };
const LONG = "LTS LT L LL LLL LLLL l ll lll llll".split(" ");
const AFTER_DAY = /D[oD]?(\[[^[\]]*\]|\s)+MMMM?/;
/** Formats in which some locales decline a name, each with an example. */
const CONTEXTS = /** @type {const} */ ([
  [/D\.? MMMM/, "D MMMM"],
  [/D.*MMMM/, "D-MMMM"],
  [/-MMM-/, "-MMM-"],
  [/\[[ВвУу]\] ?dddd/, "[у] dddd"],
  [/\] ?dddd/, "] dddd"],
]);

const upTo = (/** @type {number} */ count) => [...Array(count).keys()];

/**
 * @param {any} data
 * @param {string} method
 */
function names(data, method) {
  const isMonth = method.startsWith("months");
  const days = upTo(isMonth ? 12 : 7).map((n) => moment(isMonth ? [2024, n] : [2024, 0, 7 + n]));
  const inFormat = (/** @type {string} */ format) => days.map((day) => data[method](day, format));
  const [plain, table] = [inFormat(""), data[`_${method}`]];
  const declined = Object.hasOwn(data, method)
    ? CONTEXTS.map(([pattern, example]) => [pattern.source, inFormat(example)])
    : [[(table.isFormat ?? AFTER_DAY).source, table.format ?? plain]];
  return [...declined.filter(([, list]) => `${list}` !== `${plain}`), ["", plain]];
}

/**
 * Returns each value of a function with the first number for which it holds.
 * @param {number} count
 * @param {(number: number) => string} at
 */
function runs(count, at) {
  const all = upTo(count).map((number) => /** @type {const} */ ([number, at(number)]));
  return all.filter(([number, value]) => value !== all[number - 1]?.[1]);
}

/** @param {string} locale */
function described(locale) {
  const [data, day] = [moment.localeData(locale), moment([2024, 0]).locale(locale)];
  const ordinal = (/** @type {string} */ token) => (/** @type {number} */ number) =>
    String(data.ordinal(number, token)).replace(String(number), "%");
  const meridiem = (/** @type {boolean} */ isLower) =>
    runs(24 * 60, (minute) => data.meridiem(Math.floor(minute / 60), minute % 60, isLower));
  return {
    names: Object.fromEntries(Object.entries(NAMES).map(([token, e]) => [token, names(data, e)])),
    ordinals: Object.fromEntries(
      Object.entries(LARGEST).map(([token, last]) => [token, runs(last + 1, ordinal(token))]),
    ),
    meridiems: { a: meridiem(true), A: meridiem(false) },
    long_formats: Object.fromEntries(LONG.map((token) => [token, data.longDateFormat(token)])),
    first_weekday: data.firstDayOfWeek(),
    in_first_week: 7 + data.firstDayOfWeek() - data.firstDayOfYear(),
    era: [day.eraAbbr(), day.eraName(), day.eraNarrow(), 2024 - day.eraYear()],
    signs: data.postformat("0123456789,"),
  };
}

const licence = readFileSync(require.resolve("moment/LICENSE"), "utf8");
const lines = moment
  .locales()
  .sort()
  .map((/** @type {string} */ each) => `"${each}":${JSON.stringify(described(each))}`);
console.log(`{"licence":${JSON.stringify(licence)},"locales":{\n${lines.join(",\n")}\n}}`);
