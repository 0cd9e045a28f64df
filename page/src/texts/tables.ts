// Loads the texts of the browser's language. Modules read them as they start, so an entry
// loads them first.

import LANGUAGES, { type Language } from "languages:";
import type { Texts } from "./en.ts";

export const language: Language =
  LANGUAGES[globalThis.navigator?.language.split("-")[0] ?? ""] ?? LANGUAGES.en;

let table: Texts | undefined;

export async function loadTexts(): Promise<void> {
  table ??= (await language.texts()).default;
}

export function loadedTexts(): Texts {
  if (table === undefined) {
    throw new Error("The texts are not loaded. Import this module after loadTexts().");
  }
  return table;
}
