// Makes what the daemon would make of a text, while no daemon is there.

const END = "abcdefghijkmnpqrstuvwxyz23456789";
const SECRET_NAME = /passw|passphrase|passcode|kennwort|(?<![\p{L}\p{N}_])(pw|pwd|pin|puk|secret|token|login)(?![\p{L}\p{N}_])/u;

function isPlain(word: string): boolean {
  const letters = word.replace(/,$/, "");
  const rest = [...letters].slice(1).join("");
  return /^[\p{L}\p{M}]+$/u.test(letters) && (rest === rest.toLowerCase() || letters === letters.toUpperCase());
}

/** Returns the first words of a label, without those that may be a secret. */
function plainWords(label: string): string {
  const text = label.normalize("NFC").trim();
  const [name = "", ...value] = (text.split("\n")[0] ?? "").split(/[:=]\s/);
  const words = name.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word));
  const first = (value.length > 0 ? words : words.slice(0, -1)).slice(0, 2);
  return SECRET_NAME.test(text.toLowerCase()) ? "" : first.filter(isPlain).join(" ");
}

/** Returns the key of a new thought, as `new_thought_key` in `fractality_client/new_keys.py` does. */
export function newKey(text: string, randomness: Uint8Array): string {
  const words = plainWords(text).toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const stem = [...words.slice(0, 2).join("-")].slice(0, 16).join("").replace(/-+$/, "") || "thought";
  const end = [...randomness].map((byte) => END[byte % END.length]).join("");
  return `${stem}-${/^\d+$/.test(end) ? `${end.slice(0, -1)}a` : /^\D+$/.test(end) ? `${end.slice(0, -1)}2` : end}`;
}

/** For `JSON.stringify`: half of a character would make the daemon refuse the whole entry. */
export function wellFormed(_: string, value: unknown): unknown {
  return typeof value === "string" ? value.replace(/\p{Surrogate}/gu, "\uFFFD") : value;
}
