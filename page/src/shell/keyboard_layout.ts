// Lets shortcuts work on keyboard layouts without Latin letters, such as Russian or Arabic.

const OTHER_SCRIPT = /^(?!\p{Script=Latin})[\p{L}\p{M}]/u;

/** Returns the key of an event; for a letter of another script, the Latin one in its place. */
export function latinKey({ key, code }: KeyboardEvent): string {
  return OTHER_SCRIPT.test(key) && code.startsWith("Key") ? code.slice(3).toLowerCase() : key;
}
