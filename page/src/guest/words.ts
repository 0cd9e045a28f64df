// The guest page's texts, in the browser's language. Read them only after `loadWords`.

import LANGUAGES from "languages:guest";
import type { GuestTexts } from "../texts/en.ts";

export let words: GuestTexts;

export async function loadWords(): Promise<void> {
  const known = navigator.languages.map((each) => LANGUAGES[each.split("-")[0] ?? ""]);
  words = (await (known.find(Boolean) ?? LANGUAGES.en)()).default;
}
