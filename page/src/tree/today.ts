// Opens the note of today; the first time it is made from the template.

import { ask } from "../api/client.ts";
import { go } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { dayOf, filled, filledProperties, formatted } from "./template.ts";

export async function goToToday(): Promise<void> {
  const now = new Date();
  const { key, format } = await ask("GET /v1/daily-notes/template", {});
  const name = format ? formatted(format, now, texts.language) : dayOf(now);
  const content = key === null ? {} : await contentOf(key, now, name.slice(name.lastIndexOf("/") + 1));
  go("thought", (await ask("POST /v1/daily-notes", { body: { day: dayOf(now), name, ...content } })).key, "!");
}

async function contentOf(key: string, now: Date, title: string) {
  const path = { key };
  const [node, text] = await Promise.all([ask("GET /v1/nodes/{key}", { path }), ask("GET /v1/nodes/{key}/body", { path })]);
  const { title: _, aliases: __, ...properties } = node.metadata; // these are the template's own names
  return { body: filled(text, now, texts.language, title), metadata: filledProperties(properties, now, texts.language, title) };
}
