// Reads the code for a phone, as it was scanned, pasted or typed.

const ADDRESS = /(?:\[[\da-f:]+\]|[a-z\d][a-z\d.-]*):\d{1,5}/g;
const ALIKE: Record<string, string> = { o: "0", i: "1", l: "1" };

export interface Code {
  /** Sixteen letters and digits. */
  secret: string;
  addresses: string[];
}

/** Returns null if it has no address, or not the right number of letters. */
export function codeIn(text: string): Code | null {
  const plain = text.normalize("NFKC").toLowerCase().replace(/^.*#pair=/s, "");
  const addresses = plain.match(ADDRESS) ?? [];
  const secret = plain.replace(ADDRESS, "").replace(/[^a-z\d]/g, "").replace(/[oil]/g, (each) => ALIKE[each] ?? "");
  return addresses.length > 0 && secret.length === 16 ? { secret, addresses } : null;
}
