// What is decided about the 24 words without showing them.

export const WORD_COUNT = 24;

/** One word after its number, but not the "24 words" of a sentence above them. */
const NUMBERED = /\b([0-9]{1,2})[.):]?\s*(?!words\b)([a-z]+)(?=[^\p{L}\d\n]*(?:[\d\n]|$))/gu;

/** Returns the words in a text that a person typed or pasted. If all have their numbers, these give the order. */
export function wordsIn(text: string): string[] {
  const lower = text.toLowerCase();
  const found = new Map([...lower.matchAll(NUMBERED)].reverse().map(([, number, word]) => [Number(number), word]));
  const numbered = Array.from({ length: WORD_COUNT }, (_, at) => found.get(at + 1) ?? "");
  return numbered.includes("") ? (lower.match(/\p{L}+/gu) ?? []) : numbered;
}
