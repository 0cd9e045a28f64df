// Loads the tables of the browser's language. Modules read them as they start, so a table
// has to be loaded before the modules that use it: see `start.ts` and `shell/loading.ts`.

import LANGUAGES, { type Language } from "languages:";
import type { LaterTexts, Texts } from "./en.ts";

interface Tables {
  texts: Texts;
  later: LaterTexts;
}

export const language: Language =
  LANGUAGES[globalThis.navigator?.language.split("-")[0] ?? ""] ?? LANGUAGES.en;

const tables: Partial<Tables> = {};

export async function loadTexts(): Promise<void> {
  tables.texts ??= (await language.texts()).default;
}

export async function loadLaterTexts(): Promise<void> {
  tables.later ??= (await language.later()).default;
}

/** Returns a table, or throws if it is not loaded. */
export function loadedTable<Name extends keyof Tables>(name: Name): Tables[Name] {
  const table: Tables[Name] | undefined = tables[name];
  if (table === undefined) {
    throw new Error(`The table "${name}" is not loaded. Import this module with loadPart().`);
  }
  return table;
}
