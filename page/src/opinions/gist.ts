// Tells apart posts of one title.

import { shownText } from "../api/published_text.ts";
import type { ContributionDocument } from "../api/schema.ts";
import { texts } from "../texts/texts.ts";

const MOST_CHARACTERS = 60;
const MARKUP = /^#+ .*|^(?:>|[-*+] )+|\*\*|==|`/gm;

/** Returns a post's author, and the first words of its excerpt. */
export function gistOf({ mine, alias, excerpt }: ContributionDocument): string {
  const author = mine ? texts.circles.you : shownText(alias);
  const all = [...shownText(excerpt.replace(MARKUP, "").replace(/\s+/g, " ").trim())];
  const start = all.slice(0, MOST_CHARACTERS).join("") + (all.length > MOST_CHARACTERS ? "…" : "");
  return start === "" ? author : `${author}: ${start}`;
}
