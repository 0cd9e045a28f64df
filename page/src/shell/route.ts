// The place in the page. The state of the tab's history has all of it; the address has only a part.

import { signal } from "@preact/signals";
import { nameInSpace, pageOf, spaceId } from "../api/space.ts";
import { BY_HASH, type Place, addressTo, currentPlace, hashOf, placeOf, shownAddress } from "./address.ts";

export { type Place, addressTo, decoded, placeOf } from "./address.ts";

/** Where the person is. */
export const place = signal<Place>(["home"]);
/** The screen that stays behind the search; null if the page began with the search. */
export const behind = signal<Place | null>(null);
/** Follows the hash of the last note at the start. If that is gone, the home screen opens. */
export const RESUMED = "last";

const LAST_NOTE = nameInSpace("fractality-last-note");
let beforeSettings: Place = ["home"];
let beforeNote: Place = ["home"];

/** Returns to the list or the graph from which a note was opened. */
export function closeNote(): void {
  go(...beforeNote);
}

/** Closes the search or the settings. */
export function goBack(): void {
  const to = place.value[0] === "say" ? (behind.value ?? ["home"]) : beforeSettings;
  const [screen, key = ""] = to;
  go(...(screen === "thought" ? ([screen, key] as const) : to)); // a note stays where it is scrolled to
}

function remember(now: Place): void {
  const [screen, key] = now;
  if (screen !== "say") {
    behind.value = now;
    beforeSettings = screen === "settings" ? beforeSettings : now;
  }
  if (["home", "graph", "alive"].includes(screen)) {
    beforeNote = now;
  }
  if ((screen === "thought" || screen === "mind-map") && key !== undefined) {
    localStorage.setItem(LAST_NOTE, hashOf(key)); // the browser's history has this hash, too
  }
}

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

/** Begins at the place that the address or the tab's history names, or at the last note, and follows links. */
export function followPlaces(): void {
  const last = localStorage.getItem(LAST_NOTE);
  if (last !== null && history.state === null && location.hash === "") {
    goInstead(BY_HASH, last, RESUMED);
  } else {
    arrive();
  }
  place.subscribe(remember);
  addEventListener("popstate", arrive);
  addEventListener("click", onClick);
}

function arrive(): void {
  const kept: Place | null = history.state;
  const isKept = kept !== null && (location.hash === "" || location.hash === shownAddress(kept));
  goInstead(...(isKept ? currentPlace(kept) : placeOf(location.hash)));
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
