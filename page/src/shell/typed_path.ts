// A path as people type or paste it.

/** Returns a path without outer blanks, or the quotation marks with which Windows copies it. */
export function typedPath(text: string): string {
  return text.trim().replace(/^(["'])(.*)\1$/, "$2");
}
