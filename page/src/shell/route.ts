// The place in the page. The state of the tab's history has all of it; the address has only a part.

import { signal } from "@preact/signals";
import { pageOf, spaceId } from "../api/space.ts";
import { type Place, addressTo, placeOf, shownAddress } from "./address.ts";

export { type Place, addressTo, decoded, placeOf } from "./address.ts";

/** Where the person is. */
export const place = signal<Place>(["land"]);

/** Goes to a place, so that "back" leads here again. Who is there already begins there anew. */
export function go(...to: Place): void {
  if (addressTo(...to) !== addressTo(...place.value)) {
    history.pushState(to, "", pageOf(spaceId) + shownAddress(to));
  }
  place.value = to;
}

/** Puts a place where the present one was. */
export function goInstead(...to: Place): void {
  history.replaceState(to, "", pageOf(spaceId) + shownAddress(to));
  place.value = to;
}

/** Begins at the place that the address or the tab's history names, and follows links. */
export function followPlaces(): void {
  arrive();
  addEventListener("popstate", arrive);
  addEventListener("click", onClick);
}

function arrive(): void {
  const kept: Place | null = history.state;
  const isKept = kept !== null && (location.hash === "" || location.hash === shownAddress(kept));
  goInstead(...(isKept ? kept : placeOf(location.hash)));
}

function onClick(event: MouseEvent): void {
  const isPlain = event.button === 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey;
  const link = event.composedPath().find((each) => each instanceof HTMLAnchorElement);
  const address = link?.getAttribute("href");
  if (isPlain && address?.startsWith("#/") && !event.defaultPrevented) {
    event.preventDefault();
    go(...placeOf(address));
  }
}
