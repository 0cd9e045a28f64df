// The space that this tab shows. Its address names it, so it is the same until the page is loaded anew.

/** The id in the address; null for the personal space. */
export const spaceId: string | null = new URLSearchParams(globalThis.location?.search).get("space");

/** Returns the address of the page for a space, without a place in it. */
export function pageOf(space: string | null): string {
  return location.pathname + (space === null ? "" : `?${new URLSearchParams({ space })}`);
}

/** Returns a name for something that tabs share, such as a stored draft. Each space has its own. */
export function nameInSpace(name: string): string {
  return spaceId === null ? name : `${name}-${spaceId}`;
}
