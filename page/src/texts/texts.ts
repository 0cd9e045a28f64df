// The texts in the language of the browser, and how times and figures are said in it.

import { loadedTexts } from "./tables.ts";
import { figuresIn, whenNeeded } from "./words.ts";

export const texts = loadedTexts();

const UNITS = [
  ["year", 31_557_600],
  ["month", 2_629_800],
  ["week", 604_800],
  ["day", 86_400],
  ["hour", 3_600],
  ["minute", 60],
  ["second", 1],
] as const;

const dates = (options: Intl.DateTimeFormatOptions) => whenNeeded(() => new Intl.DateTimeFormat(texts.language, options));
const relative = whenNeeded(() => new Intl.RelativeTimeFormat(texts.language, { numeric: "auto" }));

/** Returns how long ago a time of the API was: "yesterday", "8 months ago". */
export function ago(time: string, now = Date.now()): string {
  const seconds = Math.max(0, (now - Date.parse(time)) / 1000);
  const [unit, length] = UNITS.find(([, each]) => seconds >= each) ?? (["second", 1] as const);
  return relative().format(-Math.floor(seconds / length), unit);
}

const days = dates({ day: "numeric", month: "long" });

/** Returns the day of a time of the API: "30 December". */
export function day(time: string): string {
  return days().format(Date.parse(time));
}

/** Returns a number with at most one decimal place. */
export const figure = figuresIn(texts.language);

const fullDay = dates({ weekday: "long", day: "numeric", month: "long" });
const oldDay = dates({ dateStyle: "long" });
const clocks = dates({ timeStyle: "short" });

/** Returns the day of a time, to stand over a list: "Today", "Monday, 21 December". */
export function dayName(time: string, now = Date.now()): string {
  const midnight = (each: number) => new Date(each).setHours(0, 0, 0, 0);
  const days = Math.round((midnight(Date.parse(time)) - midnight(now)) / 86_400_000);
  if (days === 0 || days === -1) {
    const name = relative().format(days, "day");
    return name.charAt(0).toLocaleUpperCase(texts.language) + name.slice(1);
  }
  const isRecent = new Date(time).getFullYear() === new Date(now).getFullYear();
  return (isRecent ? fullDay : oldDay)().format(Date.parse(time));
}

/** Returns the time of day, such as "14:05". */
export function clock(time: string): string {
  return clocks().format(Date.parse(time));
}
