// Translates a message of the daemon by its code.

export interface CodedMessage {
  code: string;
  values: Record<string, string | number | CodedMessage>;
  text: string;
}

/** Templates by code. `{name}` stands for a value, and `{name:,}` groups its digits. */
export type MessageTable = Readonly<Record<string, string>>;

const PLACEHOLDER = /\{(\w+)(:,)?\}/g;

/**
 * Returns a message in the language of a table; a value that is a message is translated, too.
 *
 * The daemon may be of another version. So its English is kept if the table does not know the
 * code, or needs a value that was not sent.
 */
export function translate(message: CodedMessage, table: MessageTable, language: string): string {
  const { code, values, text } = message;
  const template = Object.hasOwn(table, code) ? table[code] : undefined;
  let isComplete = true;
  const translated = template?.replace(PLACEHOLDER, (_, name: string, grouped?: string) => {
    const value = values[name];
    isComplete &&= value !== undefined;
    if (typeof value === "object") {
      return translate(value, table, language);
    }
    return typeof value === "number" && grouped ? value.toLocaleString(language) : String(value);
  });
  return translated !== undefined && isComplete ? translated : text;
}
