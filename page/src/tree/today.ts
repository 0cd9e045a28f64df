// Opens the note of today; the first time it is made from the template.

import { ask } from "../api/client.ts";
import { openNew } from "../spaces/new_notes.ts";
import { texts } from "../texts/texts.ts";
import { formatted, localeOfNames } from "./date_formats.ts";
import { dayOf, filled, filledProperties } from "./template.ts";

export async function goToToday(space: string | null): Promise<void> {
  const now = new Date();
  const { key, format, names = [] } = await ask("GET /v1/daily-notes/template", { space });
  const own = /^(?:en|de)\b/.test(navigator.language) ? texts.language : navigator.language; // the app has only these two
  const locale = format ? localeOfNames(format, names, [own, ...navigator.languages]) : localeOfNames("YYYY-MM-DD", [dayOf(now)], [own]);
  const name = format ? formatted(format, now, locale) : dayOf(now);
  const content = key === null ? {} : await contentOf(space, key, now, locale, name.slice(name.lastIndexOf("/") + 1));
  const note = await ask("POST /v1/daily-notes", { body: { day: dayOf(now), name, ...content }, space });
  await openNew(space, note.key, "!");
}

async function contentOf(space: string | null, key: string, now: Date, locale: string, title: string) {
  const path = { key };
  const [node, text] = await Promise.all([ask("GET /v1/nodes/{key}", { path, space }), ask("GET /v1/nodes/{key}/body", { path, space })]);
  const { title: _, aliases: __, ...properties } = node.metadata; // these are the template's own names
  return { body: filled(text, now, locale, title), metadata: filledProperties(properties, now, locale, title) };
}
