// The place in the page. The state of the tab's history has all of it; the address has only a part.

import { batch, signal } from "@preact/signals";
import { nameInSpace, pageOf, spaceId } from "../api/space.ts";
import { BY_HASH, type Place, addressTo, currentPlace, hashOf, placeOf, shownAddress } from "./address.ts";
import { shareTokens } from "./other_tabs.ts";
import { type Pane, type Visit, canSplit, followActivePane, hasRoomBeside, isSplit, lastUsedPane, paneOf, visits, wantsBeside } from "./panes.ts";

export { type Place, addressTo, decoded, placeOf } from "./address.ts";

/** Where the person is. */
export const place = signal<Place>(["home"]);
/** The screen that stays behind the search; null if the page began with the search. */
export const behind = signal<Place | null>(null);
/** Follows the hash of the last note at the start. If that is gone, the home screen opens. */
export const RESUMED = "last";

const LAST_NOTE = nameInSpace("fractality-last-note");

/** An entry of the tab's history: the place and the visit of the main pane, and the second pane. */
type Entry = Place & {
  id?: string | undefined;
  second?: Visit | null;
  /** It was the search's, which was closed. So it repeats the entry before it. */
  isLeftover?: boolean;
};

let entry: Entry | null = null;
let beforeSettings: Visit | null = null;
let beforeNote: Place = ["home"];

/** Returns to the list or the graph from which a note was opened. A second note takes its room. */
export function closeNote(): void {
  const second = visits.second.value;
  if (second !== null && isSplit.value) {
    const to = returnedTo(second.place);
    show(to, { id: second.id, place: to }, null, "push");
  } else {
    go(...beforeNote);
  }
}

/** Closes the search or the settings. */
export function goBack(): void {
  const isSearch = place.value[0] === "say";
  const visit = isSearch ? visits.main.value : beforeSettings;
  if (visit === null) {
    go("home");
    return;
  }
  const [screen, key = ""] = visit.place;
  const to: Place = screen === "thought" ? [screen, key] : visit.place; // a note stays where it is scrolled to
  show(to, isSearch ? visit : { id: visit.id, place: to }, visits.second.value, isSearch ? "leftover" : "push");
}

function remember(now: Place): void {
  const [screen, key] = now;
  if (screen !== "say") {
    behind.value = now;
    beforeSettings = screen === "settings" ? beforeSettings : visits.main.peek();
  }
  if (["home", "graph", "alive", "time"].includes(screen)) {
    beforeNote = now;
  }
  if ((screen === "thought" || screen === "mind-map") && key !== undefined) {
    localStorage.setItem(LAST_NOTE, hashOf(key)); // the browser's history has this hash, too
  }
}

/** Goes to a place, so that "back" leads here again. Who is there already begins there anew. */
export function go(...to: Place): void {
  const isFound = place.value[0] === "say" && to[0] === "thought";
  const main = to[0] === "say" ? visits.main.value : { id: newId(), place: to, isFound };
  show(to, main, visits.second.value, addressTo(...to) === addressTo(...place.value) ? "replace" : "push");
}

/** Puts a place where the present one was. */
export function goInstead(...to: Place): void {
  const before = visits.main.value;
  show(to, to[0] === "say" ? before : { id: before?.id ?? newId(), place: to }, visits.second.value, "replace");
}

/** Goes to a place in a pane. The second one shows only the texts of notes. */
export function goIn(pane: Pane, ...to: Place): void {
  if (pane === "second" && to[0] === "thought" && to[1] !== undefined) {
    openBeside(to[1], to[2]);
  } else {
    go(...to);
  }
}

/** Opens a note to the right, perhaps at a place in its text. A narrow window opens it as usual. */
export function openBeside(key: string, at = ""): void {
  const to: Place = at === "" ? ["thought", key] : ["thought", key, at];
  const main = visits.main.value;
  const second = { id: newId(), place: to, isFound: place.value[0] === "say" };
  if (!canSplit.value) {
    go(...to);
  } else if (main !== null && hasRoomBeside(main.place)) {
    show(returnedTo(main.place), main, second, "push");
  } else {
    show(["home"], { id: newId(), place: ["home"] }, second, "push");
  }
}

export function closeSecond(): void {
  show(place.value, visits.main.value, null, "push");
}

/** Leaves a note that is gone, in whichever pane shows it. */
export function leaveNote(key: string): void {
  const isBeside = visits.second.value?.place[1] === key;
  if (isBeside) {
    closeSecond();
  }
  if (!isBeside || behind.value?.[1] === key) {
    go("home");
  }
}

/** Begins at the place that the address or the tab's history names, or at the last note, and follows links. */
export function followPlaces(): void {
  const { hash } = location;
  const last = localStorage.getItem(LAST_NOTE);
  if (last !== null && history.state === null && hash === "") {
    goInstead(BY_HASH, last, RESUMED);
  } else {
    arrive();
  }
  const first = visits.main.value;
  shareTokens(hash, () => visits.main.value?.id === first?.id && goInstead(...placeOf(hash)));
  place.subscribe(remember);
  followActivePane();
  addEventListener("popstate", arrive);
  addEventListener("click", onClick);
}

/** Shows both panes, and keeps them in the tab's history. */
function show(to: Place, main: Visit | null, second: Visit | null, how: "push" | "replace" | "leftover"): void {
  // Back does not lead to the quick search: what follows it takes its entry.
  const isPassing = entry?.isLeftover || (entry?.length === 1 && entry[0] === "say");
  const isLeftover = how === "leftover" && isPassing === true;
  const isNew = how !== "replace" && !isPassing;
  entry = Object.assign([...to] as const, { id: main?.id, second: second && { id: second.id, place: second.place }, isLeftover });
  history[isNew ? "pushState" : "replaceState"](entry, "", pageOf(spaceId) + shownAddress(to));
  batch(() => {
    if (second !== visits.second.value || main !== visits.main.value) {
      lastUsedPane.value = second !== visits.second.value && second !== null ? "second" : "main";
    }
    visits.main.value = main;
    visits.second.value = second;
    place.value = to;
  });
}

function arrive(): void {
  const kept: Entry | null = history.state;
  const [main, second] = [visits.main.value, visits.second.value];
  if (kept === null || (location.hash !== "" && location.hash !== shownAddress(kept))) {
    const to = placeOf(location.hash);
    show(to, to[0] === "say" ? main : { id: newId(), place: to }, second, "replace");
    return;
  }
  const to = currentPlace(returnedTo(kept));
  const isSame = main !== null && kept.id === main.id;
  const beside = kept.second === undefined || kept.second?.id === second?.id ? second : kept.second;
  const isNoStep = entry?.isLeftover && isSame && beside === second && to[0] !== "say";
  const visit = isSame || to[0] === "say" ? main : { id: kept.id ?? newId(), place: to };
  show(to, visit, beside && beside !== second ? { ...beside, place: returnedTo(beside.place) } : beside, "replace");
  if (isNoStep) {
    history.back();
  }
}

/** Only the first visit writes at the end of a note. */
function returnedTo([screen, ...names]: Place): Place {
  return [screen, ...(screen === "thought" && names[1] === "!" ? names.slice(0, 1) : names)];
}

function newId(): string {
  return Math.random().toString(36).slice(2);
}

function onClick(event: MouseEvent): void {
  const link = event.composedPath().find((each) => each instanceof HTMLAnchorElement);
  const address = link?.getAttribute("href");
  if (!link || !address?.startsWith("#/") || event.button !== 0 || event.defaultPrevented) {
    return;
  }
  const to = placeOf(address);
  const isBeside = wantsBeside(event) && to[0] === "thought";
  if (isBeside || !(event.ctrlKey || event.metaKey || event.shiftKey)) {
    event.preventDefault();
    goIn(isBeside ? "second" : paneOf(link), ...to);
  }
}
