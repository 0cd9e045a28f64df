// Dates in the formats and locales of Moment.js, which Obsidian uses.

import moment from "moment/min/moment-with-locales.js";

export function formatted(format: string, time: Date, locale: string): string {
  return moment(time).locale(locale).format(format);
}

/**
 * Returns the locale in which a vault names its daily notes; Obsidian does not record it there.
 * It is the one that fits most of `names`, and among equals the first of `preferred`.
 */
export function localeOfNames(
  format: string,
  names: readonly string[],
  preferred: readonly string[],
): string {
  let best = { locale: "en", count: -1 };
  for (const locale of [...preferred, ...moment.locales()]) {
    const fits = (name: string) => moment(name, format, locale, true).format(format) === name;
    const count = names.filter(fits).length;
    if (count === names.length) {
      return locale;
    }
    best = count > best.count ? { locale, count } : best;
  }
  return best.locale;
}
