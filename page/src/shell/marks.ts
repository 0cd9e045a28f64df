// Reads the excerpts of a search: escaped text in which `mark` elements enclose the found words.

const SIGNS: Record<string, string> = { "&amp;": "&", "&lt;": "<", "&gt;": ">", "&quot;": '"', "&#x27;": "'" };

/** Returns the parts of an excerpt as text. Every second one was found. */
export function partsOf(highlight: string): string[] {
  return highlight.split(/<\/?mark>/).map((part) => part.replace(/&[#\w]+;/g, (sign) => SIGNS[sign] ?? sign));
}

/** Whether somebody would take two titles for the same. */
export function isSameTitle(one: string, other: string): boolean {
  const plain = (title: string) => title.normalize("NFC").toLowerCase().replace(/\s+/g, " ").trim();
  return plain(one) === plain(other);
}
