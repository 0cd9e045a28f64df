// Makes what the daemon would make of a text, while no daemon is there.

const END = "abcdefghijkmnpqrstuvwxyz23456789";

/** Returns the key of a new thought, as `fractality_client/new_keys.py` does. */
export function newKey(text: string, randomness: Uint8Array): string {
  const words = text.slice(0, 1000).normalize("NFC").toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const stem = [...words.slice(0, 2).join("-")].slice(0, 16).join("").replace(/-+$/, "") || "thought";
  const end = [...randomness].map((byte) => END[byte % END.length]).join("");
  return `${stem}-${/^\d+$/.test(end) ? `${end.slice(0, -1)}a` : /^\D+$/.test(end) ? `${end.slice(0, -1)}2` : end}`;
}

/** For `JSON.stringify`: half of a character would make the daemon refuse the whole entry. */
export function wellFormed(_: string, value: unknown): unknown {
  return typeof value === "string" ? value.replace(/\p{Surrogate}/gu, "\uFFFD") : value;
}
