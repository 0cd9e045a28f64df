// The time zone and languages with which the daemon fills a template.

import { texts } from "../texts/texts.ts";

const MOST_LANGUAGES = 20;

export function whereabouts(): { utc_offset: number; languages: string[] } {
  // Between its own two languages, the person may have chosen another than the browser's.
  const own = /^(?:en|de)\b/.test(navigator.language) ? texts.language : navigator.language;
  const languages = [own, ...navigator.languages].slice(0, MOST_LANGUAGES);
  return { utc_offset: -new Date().getTimezoneOffset(), languages };
}

/** Returns today's date where the person is, as `2027-01-31`. */
export function localDay(): string {
  return new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}
