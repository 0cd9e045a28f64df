// Character references such as `&amp;` and `&#8212;`.

import { characterEntitiesHtml4 } from "character-entities-html4";

const NAMED: Record<string, string> = { ...characterEntitiesHtml4, apos: "'" };
const LAST_CODE_POINT = 0x10ffff;

/** Returns the character that a reference stands for, or null. Names are those of HTML 4. */
export function characterOf(reference: string): string | null {
  const name = reference.slice(1, -1);
  if (!name.startsWith("#")) {
    return Object.hasOwn(NAMED, name) ? (NAMED[name] ?? null) : null;
  }
  const point = Number(name.replace(/^#/, "0"));
  const character = point > 0 && point <= LAST_CODE_POINT ? String.fromCodePoint(point) : "";
  return /^[^\p{Cc}\p{Cs}]$/u.test(character) ? character : null;
}
