// Dates in the formats and locales of Moment.js, which Obsidian uses.

import moment from "moment/min/moment-with-locales.js";

export function formatted(format: string, time: Date, locale: string): string {
  return moment(time).locale(locale).format(format);
}

/**
 * Returns the locale in which a vault names its daily notes; Obsidian does not record it there.
 * It is the one that fits most of `names`, and among equals the first of `preferred`,
 * then the most widely used language, without a region.
 */
export function localeOfNames(
  format: string,
  names: readonly string[],
  preferred: readonly string[],
): string {
  let best = { locale: "en", count: -1 };
  for (const locale of candidates(preferred)) {
    const fits = (name: string) => moment(name, format, locale, true).format(format) === name;
    const count = names.filter(fits).length;
    if (count === names.length) {
      return locale;
    }
    best = count > best.count ? { locale, count } : best;
  }
  return best.locale;
}

const WIDELY_USED = "en de fr es pt it nl ru pl uk tr sv da nb fi cs id zh-cn ja ko".split(" ");

function candidates(preferred: readonly string[]): Set<string> {
  const all = moment.locales();
  const languages = all.filter((each) => !each.includes("-"));
  return new Set([...preferred, ...WIDELY_USED, ...languages, ...all]);
}
