// The place in the page. The state of the tab's history has all of it; the address has only a part.

import { batch, signal } from "@preact/signals";
import { nameInSpace, type SpaceId, type NodeRef } from "../api/space.ts";
import { BY_HASH, type Place, addressTo as hashTo, currentPlace, hashOf, placeOf, shownAddress, withSpace, spaceInAddress, withoutSpace } from "./address.ts";
import { shareTokens } from "./other_tabs.ts";
import { type Pane, type Visit, canSplit, followActivePane, hasRoomBeside, isSplit, lastUsedPane, paneOf, visits, wantsBeside, shows } from "./panes.ts";

export { type Place, decoded, placeOf } from "./address.ts";

/** What a screen gets: the space and the further names in its address. */
export interface ScreenProps {
  space: SpaceId;
  names: readonly string[];
}

/** These are the person's, whichever space an old address names. */
const WITHOUT_SPACE = ["settings", "say", "tag", "circles", "consensus", "post"] as const;
/** A place that names no node, and so needs no space. */
export type VaultPlace = readonly [(typeof WITHOUT_SPACE)[number] | "alive", ...string[]] | readonly ["home" | "trash" | "graph" | "time"];

/** Where the person is. */
export const place = signal<Place>(["home"]);
/** Follows the hash of the last note at the start. If that is gone, the home screen opens. */
export const RESUMED = "last";

const LAST_NOTE = "fractality-last-note";

/** An entry of the tab's history: the place and the visit of the main pane, and the second pane. */
type Entry = Place & {
  id?: string | undefined;
  second?: (Omit<Visit, "space"> & { space?: SpaceId }) | null;
  /** It was the search's, which was closed. So it repeats the entry before it. */
  isLeftover?: boolean;
};

let entry: Entry | null = null;
let beforeSettings: Visit | null = null;
let beforeNote: Pick<Visit, "place" | "space"> = { place: ["home"], space: null };

/** Returns to the list or the graph from which a note was opened. A second note takes its room. */
export function closeNote(): void {
  const second = visits.second.value;
  if (second !== null && isSplit.value) {
    const to = returnedTo(second.place);
    show(to, { id: second.id, place: to, space: second.space }, null, "push");
  } else {
    goIn(beforeNote.space, ...beforeNote.place);
  }
}

/** Returns the place of a section of the settings. Those of a shared space are on its card. */
export function settingsOf(space: SpaceId, ...section: string[]): VaultPlace {
  return ["settings", ...(space === null ? [] : ["sharing", space]), ...section];
}

/** Keeps closing the settings or a note from leading into a space that is gone. */
export function forgetVisitIn(space: string): void {
  beforeSettings = beforeSettings?.space === space ? null : beforeSettings;
  beforeNote = beforeNote.space === space ? { place: ["home"], space: null } : beforeNote;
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
  const space = visits.main.peek()?.space ?? null;
  if (screen !== "say") {
    beforeSettings = screen === "settings" ? beforeSettings : visits.main.peek();
  }
  if (["home", "graph", "alive", "time"].includes(screen)) {
    beforeNote = { place: now, space };
  }
  if ((screen === "thought" || screen === "mind-map") && key !== undefined) {
    localStorage.setItem(nameInSpace(LAST_NOTE, space), hashOf(key)); // the browser's history has this hash, too
  }
}

/** Goes to a place, so that "back" leads here again. Who is there already begins there anew. */
export function go(...to: VaultPlace): void {
  goIn(null, ...(to as Place));
}

export function goIn(space: SpaceId, ...to: Place): void {
  const isFound = place.value[0] === "say" && to[0] === "thought";
  const main = to[0] === "say" ? visits.main.value : { id: newId(), place: to, space, isFound };
  const isThere = main?.space === visits.main.value?.space && hashTo(...to) === hashTo(...place.value);
  show(to, main, visits.second.value, isThere ? "replace" : "push");
}

export function addressTo(...to: VaultPlace): string {
  return addressIn(null, ...(to as Place));
}

export function addressIn(space: SpaceId, ...to: Place): string {
  return withSpace(hashTo(...to), space);
}

function lastPlace(space: SpaceId): Place {
  const last = localStorage.getItem(nameInSpace(LAST_NOTE, space));
  return last === null ? ["home"] : [BY_HASH, last, RESUMED];
}

/** Puts a place where the present one was. */
export function goInstead(space: SpaceId, ...to: Place): void {
  const before = visits.main.value;
  show(to, to[0] === "say" ? before : { id: before?.id ?? newId(), place: to, space }, visits.second.value, "replace");
}

/** Opens a note, perhaps at a place in its text. A narrow window has only the main pane. */
export function openNote({ space, key }: NodeRef, at = "", pane: Pane = "main"): void {
  const to: Place = at === "" ? ["thought", key] : ["thought", key, at];
  const main = visits.main.value;
  const second = { id: newId(), place: to, space, isFound: place.value[0] === "say" };
  if (pane === "main" || !canSplit.value) {
    goIn(space, ...to);
  } else if (main !== null && hasRoomBeside(main.place)) {
    show(returnedTo(main.place), main, second, "push");
  } else {
    show(["home"], { id: newId(), place: ["home"], space: null }, second, "push");
  }
}

export function closeSecond(): void {
  show(place.value, visits.main.value, null, "push");
}

/** Leaves a note that is gone, in whichever pane shows it. */
export function leaveNote(note: NodeRef): void {
  if (shows(visits.second.value, note)) {
    closeSecond();
  }
  if (shows(visits.main.value, note)) {
    go("home");
  }
}

/** Begins at the place that the address or the tab's history names, or at the last note, and follows links. */
export function followPlaces(): void {
  const { hash } = location;
  const space = spaceInAddress(location);
  if (history.state === null && hash === "") {
    goInstead(space, ...lastPlace(space));
  } else {
    arrive();
  }
  const first = visits.main.value;
  shareTokens(hash, () => visits.main.value?.id === first?.id && goInstead(space, ...placeOf(hash)));
  place.subscribe(remember);
  followActivePane();
  addEventListener("popstate", arrive);
  addEventListener("click", onClick);
}

/** A title, a property or a topic is saved when it loses the focus, but a field that is removed gets no such event. */
export function leaveField(): void {
  document.querySelector<HTMLElement>("main :is(h1[contenteditable], input, textarea):focus")?.blur();
}

/** Shows both panes, and keeps them in the tab's history. */
function show(to: Place, visit: Visit | null, second: Visit | null, how: "push" | "replace" | "leftover"): void {
  const main = visit?.space && WITHOUT_SPACE.some((each) => each === visit.place[0]) ? { ...visit, space: null } : visit;
  const space = main?.space ?? null;
  if (space !== (visits.main.value?.space ?? null) || main?.id !== visits.main.value?.id || second?.id !== visits.second.value?.id) {
    leaveField();
  }
  // Back does not lead to the quick search: what follows it takes its entry.
  const isPassing = entry?.isLeftover || (entry?.length === 1 && entry[0] === "say");
  const isLeftover = how === "leftover" && isPassing === true;
  const isNew = how !== "replace" && !isPassing;
  entry = Object.assign([...to] as const, { id: main?.id, second: second && { id: second.id, place: second.place, space: second.space }, isLeftover });
  history[isNew ? "pushState" : "replaceState"](entry, "", location.pathname + withSpace(shownAddress(to), space));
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
  const space = spaceInAddress(location);
  const [main, second] = [visits.main.value, visits.second.value];
  if (kept === null || (location.hash !== "" && withoutSpace(location.hash) !== shownAddress(kept))) {
    const to = placeOf(location.hash);
    show(to, to[0] === "say" ? main : { id: newId(), place: to, space }, second, "replace");
    return;
  }
  const to = currentPlace(returnedTo(kept));
  const isSame = main !== null && kept.id === main.id;
  const beside = kept.second === undefined || kept.second?.id === second?.id ? second : kept.second;
  const isNoStep = entry?.isLeftover && isSame && beside === second && to[0] !== "say";
  const visit = isSame || to[0] === "say" ? main : { id: kept.id ?? newId(), place: to, space };
  show(to, visit, beside && beside !== second ? { space, ...beside, place: returnedTo(beside.place) } : beside && second, "replace");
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
  if (!link?.getAttribute("href")?.startsWith("#/") || event.button !== 0 || event.defaultPrevented) {
    return;
  }
  const [space, to] = [spaceInAddress(link), placeOf(link.hash)];
  const key = to[0] === "thought" ? to[1] : undefined;
  const isBeside = wantsBeside(event) && key !== undefined;
  if (isBeside || !(event.ctrlKey || event.metaKey || event.shiftKey)) {
    event.preventDefault();
    key === undefined ? goIn(space, ...to) : openNote({ space, key }, to[2], isBeside ? "second" : paneOf(link));
  }
}
