// Splits what was typed into the title and the text of a new thought.

const MOST_TITLE_BYTES = 4096; // of a label
const SHORT_TITLE = 120;

/** Returns the first line as `text`, the title, and the rest as `body`. A line too long for a title stays in the body. */
export function newThought(typed: string): { text: string; body: string } {
  const whole = typed.replace(/\r\n?/g, "\n").trim();
  const [first = ""] = whole.split("\n", 1);
  const body = whole.slice(first.length).replace(/^\s*\n/, "");
  const text = (body === "" ? first : first.replace(/^#{1,6}\s+(?=\S)/, "")).trimEnd();
  if (new TextEncoder().encode(text).length > MOST_TITLE_BYTES) {
    return {
      text: `${[...text.slice(0, 2 * SHORT_TITLE)].slice(0, SHORT_TITLE).join("")}…`,
      body: whole,
    };
  }
  return { text, body };
}
