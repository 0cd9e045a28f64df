// How the phone keeps spaces apart, in addresses and in its database. Null is the personal space.

/** No key and no address has a line break. */
const SEPARATOR = "\n";

/** Returns under which name something of a space is stored. Those of the personal space are as they were. */
export function storedName(space: string | null, name: string): string {
  return space === null ? name : space + SEPARATOR + name;
}

/** Returns the space and the name that `storedName` has joined. */
export function partsOfName(stored: string): [space: string | null, name: string] {
  const at = stored.indexOf(SEPARATOR);
  return at < 0 ? [null, stored] : [stored.slice(0, at), stored.slice(at + 1)];
}

export function addressIn(space: string | null, address: string): string {
  const sign = address.includes("?") ? "&" : "?";
  return space === null ? address : address + sign + new URLSearchParams({ space });
}

/** Returns the space that an address names, and the address without it. */
export function partsOfAddress(address: string): [space: string | null, address: string] {
  const [path = "", search] = address.split("?");
  const query = new URLSearchParams(search);
  const space = query.get("space");
  query.delete("space");
  return [space, space === null ? address : query.size === 0 ? path : `${path}?${query}`];
}
