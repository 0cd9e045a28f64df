// Says small numbers as words, as people do in a sentence, and makes sentences whole.

/** Returns a function that says the numbers of a list, from 0 on, and writes others in figures. */
export function numberWords(list: string): (count: number) => string {
  const words = list.split(" ");
  return (count) => words[count] ?? String(count);
}

/** Returns a text with a large first letter. */
export function upper(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Returns a phrase, such as `must be short`, as a whole sentence. */
export function wholeSentence(text: string): string {
  return text === "" || /[.!?]$/.test(text) ? upper(text) : `${upper(text)}.`;
}

/** To make a formatter takes a slow phone some hundredths of a second. */
export function whenNeeded<T>(make: () => T): () => T {
  let made: T | undefined;
  return () => (made ??= make());
}

/** Returns a function that writes a number with at most one decimal place. */
export function figuresIn(language: string): (value: number) => string {
  const figures = whenNeeded(() => new Intl.NumberFormat(language, { maximumFractionDigits: 1 }));
  return (value) => figures().format(value);
}

export type Votes = Record<"affirm" | "dissent" | "passed", number>;
