// Fills the template of a daily note, as Obsidian does: {{title}}, {{date}}, {{time}}, {{date:dddd, D MMMM}}.

import { formatted } from "./date_formats.ts";

const PLACE = /\{\{\s*(title|date|time)\s*(?::([^{}]*))?\}\}/gi;

/** Returns the day on which a time lies here: `2026-12-26`. */
export function dayOf(time: Date): string {
  return formatted("YYYY-MM-DD", time, "en");
}

export function filled(template: string, time: Date, language: string, title = dayOf(time)): string {
  return template.replace(PLACE, (_, name: string, form: string | undefined) =>
    name.toLowerCase() === "title" ? title : formatted(form?.trim() || (name.toLowerCase() === "time" ? "HH:mm" : "YYYY-MM-DD"), time, language),
  );
}

/** Does the same for all texts in the properties of a template. */
export function filledProperties<T>(properties: T, time: Date, language: string, title = dayOf(time)): T {
  return JSON.parse(JSON.stringify(properties), (_, value) => (typeof value === "string" ? filled(value, time, language, title) : value));
}
