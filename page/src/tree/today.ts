// Opens the note of today; the first time it is made from the template.

import { ask } from "../api/client.ts";
import { go } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { formatted, localeOfNames } from "./date_formats.ts";
import { dayOf, filled, filledProperties } from "./template.ts";

export async function goToToday(): Promise<void> {
  const now = new Date();
  const { key, format, names = [] } = await ask("GET /v1/daily-notes/template", {});
  const own = /^(?:en|de)\b/.test(navigator.language) ? texts.language : navigator.language; // the app has only these two
  const locale = format ? localeOfNames(format, names, [own, ...navigator.languages]) : localeOfNames("YYYY-MM-DD", [dayOf(now)], [own]);
  const name = format ? formatted(format, now, locale) : dayOf(now);
  const content = key === null ? {} : await contentOf(key, now, locale, name.slice(name.lastIndexOf("/") + 1));
  go("thought", (await ask("POST /v1/daily-notes", { body: { day: dayOf(now), name, ...content } })).key, "!");
}

async function contentOf(key: string, now: Date, locale: string, title: string) {
  const path = { key };
  const [node, text] = await Promise.all([ask("GET /v1/nodes/{key}", { path }), ask("GET /v1/nodes/{key}/body", { path })]);
  const { title: _, aliases: __, ...properties } = node.metadata; // these are the template's own names
  return { body: filled(text, now, locale, title), metadata: filledProperties(properties, now, locale, title) };
}
