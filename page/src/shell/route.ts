// The place in the page. The state of the tab's history has all of it; the address has only a part.

import { batch, signal } from "@preact/signals";
import { abilities } from "../api/abilities.ts";
import { nameInSpace, pageOf, spaceId, shownSpace, spaceInAddress } from "../api/space.ts";
import { BY_HASH, type Place, addressTo, currentPlace, hashOf, placeOf, shownAddress } from "./address.ts";
import { shareTokens } from "./other_tabs.ts";
import { type Pane, type Visit, canSplit, followActivePane, hasRoomBeside, isSplit, lastUsedPane, paneOf, visits, wantsBeside, isSwitching, wantedSpace } from "./panes.ts";

export { type Place, addressTo, decoded, placeOf } from "./address.ts";

/** Where the person is. */
export const place = signal<Place>(["home"]);
/** The screen that stays behind the search; null if the page began with the search. */
export const behind = signal<Place | null>(null);
/** Follows the hash of the last note at the start. If that is gone, the home screen opens. */
export const RESUMED = "last";

const LAST_NOTE = "fractality-last-note";

/** An entry of the tab's history: the place and the visit of the main pane, and the second pane. */
type Entry = Place & {
  id?: string | undefined;
  second?: Omit<Visit, "space"> | null;
  /** It was the search's, which was closed. So it repeats the entry before it. */
  isLeftover?: boolean;
};

let entry: Entry | null = null;
let beforeSettings: Visit | null = null;
let beforeNote: Pick<Visit, "place" | "space"> = { place: ["home"], space: spaceId };

/** Returns to the list or the graph from which a note was opened. A second note takes its room. */
export function closeNote(): void {
  const second = visits.second.value;
  if (second !== null && isSplit.value) {
    const to = returnedTo(second.place);
    show(to, { id: second.id, place: to, space: second.space }, null, "push");
  } else {
    goInSpace(beforeNote.space, beforeNote.place);
  }
}

/** Whether a screen has settings: the person's, or those of a shared space. */
export function isSettings(screen: string): boolean {
  return screen === "settings" || screen === "space-settings";
}

/** Returns the address of a section in the settings of one space. */
export function settingsAddress(space: string | null, ...section: string[]): string {
  return addressIn(space, space === null ? "settings" : "space-settings", ...section);
}

/** Keeps closing the settings from leading into a space that is gone. */
export function forgetVisitIn(space: string): void {
  if (beforeSettings?.space === space) {
    beforeSettings = null;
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
  show(to, isSearch ? visit : { id: visit.id, place: to, space: visit.space }, visits.second.value, isSearch ? "leftover" : "push");
}

function remember(now: Place): void {
  const [screen, key] = now;
  if (screen !== "say" || isSwitching.peek()) {
    behind.value = screen === "say" ? (visits.main.peek()?.place ?? null) : now;
  }
  if (screen !== "say") {
    beforeSettings = isSettings(screen) ? beforeSettings : visits.main.peek();
  }
  if (["home", "graph", "alive", "time"].includes(screen)) {
    beforeNote = { place: now, space: wantedSpace.peek() };
  }
  if ((screen === "thought" || screen === "mind-map") && key !== undefined) {
    localStorage.setItem(nameInSpace(LAST_NOTE, wantedSpace.peek()), hashOf(key)); // the browser's history has this hash, too
  }
}

/** Goes to a place, so that "back" leads here again. Who is there already begins there anew. */
export function go(...to: Place): void {
  goInSpace(spaceId, to);
}

function goInSpace(space: string | null, to: Place, replaces = false): void {
  const isFound = place.value[0] === "say" && to[0] === "thought";
  const main = to[0] === "say" ? visits.main.value : { id: newId(), place: to, space, isFound };
  const isThere = space === wantedSpace.value && addressTo(...to) === addressTo(...place.value);
  show(to, main, visits.second.value, isThere || replaces ? "replace" : "push");
}

/** Returns the address of a place in a space, by default in that of the open screen. */
export function addressIn(space: string | null = spaceId, ...to: Place): string {
  return (space === shownSpace.value ? "" : pageOf(space)) + addressTo(...to);
}

/** Goes to an address of any space. A phone keeps the notes of one space in memory, so it loads the page. */
export function goToAddress(address: string, how: "assign" | "replace" = "assign"): void {
  const { search, hash } = new URL(address, location.origin + pageOf(spaceId));
  const space = spaceInAddress(search);
  if (abilities.canWorkOffline && space !== spaceId) {
    location[how](address);
  } else {
    goInSpace(space, hash === "" ? lastPlace(space) : placeOf(hash), how === "replace");
  }
}

function lastPlace(space: string | null): Place {
  const last = localStorage.getItem(nameInSpace(LAST_NOTE, space));
  return last === null ? ["home"] : [BY_HASH, last, RESUMED];
}

/** Puts a place where the present one was. */
export function goInstead(...to: Place): void {
  const before = visits.main.value;
  show(to, to[0] === "say" ? before : { id: before?.id ?? newId(), place: to, space: spaceId }, visits.second.value, "replace");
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
  const second = { id: newId(), place: to, space: spaceId, isFound: place.value[0] === "say" };
  if (!canSplit.value) {
    go(...to);
  } else if (main !== null && hasRoomBeside(main.place)) {
    show(returnedTo(main.place), main, second, "push");
  } else {
    show(["home"], { id: newId(), place: ["home"], space: spaceId }, second, "push");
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
  if (history.state === null && hash === "") {
    goInstead(...lastPlace(spaceId));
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
function show(to: Place, visit: Visit | null, beside: Visit | null, how: "push" | "replace" | "leftover"): void {
  // Settings are the person's, from whichever space they are opened. A phone's act on no space.
  const leavesSpace = visit?.place[0] === "settings" && visit.space !== null && !abilities.canWorkOffline;
  const main = leavesSpace ? { ...visit, space: null } : visit;
  const space = main ? main.space : spaceId;
  const second = beside?.space === space ? beside : null;
  if (space !== wantedSpace.value) {
    document.querySelector<HTMLElement>("main :focus")?.blur(); // a title or a property is saved when it is left
    if (isSwitching.value) {
      visits.main.value = null; // drops the text that was typed ahead for the other space
    }
  }
  // Back does not lead to the quick search: what follows it takes its entry.
  const isPassing = entry?.isLeftover || (entry?.length === 1 && entry[0] === "say");
  const isLeftover = how === "leftover" && isPassing === true;
  const isNew = how !== "replace" && !isPassing;
  entry = Object.assign([...to] as const, { id: main?.id, second: second && { id: second.id, place: second.place }, isLeftover });
  history[isNew ? "pushState" : "replaceState"](entry, "", pageOf(space) + shownAddress(to));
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
  const space = spaceInAddress(location.search);
  const home: Visit = { id: newId(), place: ["home"], space };
  const [main, second] = space === wantedSpace.value ? [visits.main.value, visits.second.value] : [home, null];
  if (kept === null || (location.hash !== "" && location.hash !== shownAddress(kept))) {
    const to = placeOf(location.hash);
    show(to, to[0] === "say" ? main : { id: newId(), place: to, space }, second, "replace");
    return;
  }
  const to = currentPlace(returnedTo(kept));
  const isSame = main !== null && kept.id === main.id;
  const beside = kept.second === undefined || kept.second?.id === second?.id ? second : kept.second;
  const isNoStep = entry?.isLeftover && isSame && beside === second && to[0] !== "say";
  const visit = isSame || to[0] === "say" ? main : { id: kept.id ?? newId(), place: to, space };
  show(to, visit, beside && beside !== second ? { ...beside, place: returnedTo(beside.place), space } : beside && second, "replace");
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
  if (!link || !address || event.button !== 0 || event.defaultPrevented) {
    return;
  }
  const isPlain = !(event.ctrlKey || event.metaKey || event.shiftKey);
  if (!address.startsWith("#/")) {
    if (isPlain && address.split(/[?#]/)[0] === location.pathname) {
      event.preventDefault();
      goToAddress(address);
    }
    return;
  }
  const to = placeOf(address);
  const isBeside = wantsBeside(event) && to[0] === "thought";
  if (isBeside || isPlain) {
    event.preventDefault();
    goIn(isBeside ? "second" : paneOf(link), ...to);
  }
}
