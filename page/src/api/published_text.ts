// Escapes direction controls in what other people have published, as the command line and
// the relay do (consensus/records/published_text.py). Signed records can have them.

const DIRECTION_CONTROLS = /[\u202a-\u202e\u2066-\u2069]/g;
const PUBLISHED_FIELDS = new Set([
  "text",
  "label",
  "titles",
  "name",
  "alias",
  "question",
  "description",
]);
const OF_CIRCLES = /^\w+ \/v1\/(circles|nodes\/\{key\}\/collective)/;
/** Answers about own thoughts, and the field in which they have texts of circles. */
const PARTS: Record<string, string> = {
  "POST /v1/near": "others",
  "GET /v1/patterns": "consensus",
};

/** Returns a text with each direction control written out, like `\u202e`. */
export function shownText(text: string): string {
  return text.replace(DIRECTION_CONTROLS, (control) => `\\u${control.charCodeAt(0).toString(16)}`);
}

/** Returns the answer of a route with its published texts and names ready to be shown. */
export function withShownTexts(route: string, answer: Record<string, unknown>): unknown {
  const part = PARTS[route];
  if (part !== undefined) {
    return { ...answer, [part]: withShownFields(answer[part]) };
  }
  return OF_CIRCLES.test(route) ? withShownFields(answer) : answer;
}

/** Returns a document with its published texts and names ready to be shown. */
export function withShownFields(value: unknown, field = ""): unknown {
  if (typeof value === "string") {
    return PUBLISHED_FIELDS.has(field) ? shownText(value) : value;
  }
  if (Array.isArray(value)) {
    return value.map((each) => withShownFields(each, field));
  }
  if (typeof value === "object" && value !== null) {
    return Object.fromEntries(
      Object.entries(value).map(([name, each]) => [name, withShownFields(each, name)]),
    );
  }
  return value;
}

const MOST_TEXT_BYTES = 280;

/** Returns a text's characters, and how many fit into a post: fewer in many scripts. */
export function lengthOf(text: string): { size: number; most: number } {
  const size = [...text].length;
  const { read, written } = new TextEncoder().encodeInto(text, new Uint8Array(MOST_TEXT_BYTES));
  if (read < text.length) {
    return { size, most: [...text.slice(0, read)].length };
  }
  return {
    size,
    most: size + Math.floor((MOST_TEXT_BYTES - written) / (Math.round(written / size) || 1)),
  };
}

/** Returns what somebody typed or pasted as a text that may be published: one line in NFC. */
export function oneLine(typed: string): string {
  return typed
    .replace(DIRECTION_CONTROLS, "")
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim()
    .normalize("NFC");
}
