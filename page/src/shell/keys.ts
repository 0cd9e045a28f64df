// Keys that work everywhere. `palette/texts.ts` lists them for people.

import { canEdit } from "../spaces/current.ts";
import { canCreate } from "../spaces/new_notes.ts";
import { askForNote } from "../tree/arranging.ts";
import { dialog, hasTree, isNarrow, wantsFocus } from "./beside.ts";
import { isComposing } from "./composing.ts";
import { latinKey } from "./keyboard_layout.ts";
import { loadPart } from "./loading.ts";
import { attempt } from "./notice.tsx";
import { go, goBack, place } from "./route.ts";
import { undoByKey } from "./undo.ts";
import { writingAhead } from "./written_ahead.ts";

/** What was typed after `/` or Ctrl+P while its field was not there yet; null at other times. */
let ahead: string | null = null;

/** Returns what was typed ahead, with `\r` for Enter and `\n` for Shift+Enter. From now on the field gets all keys. */
export function takeTypedAhead(): string {
  const typed = ahead ?? "";
  ahead = null;
  return typed;
}

/** Begins to listen for the keys; returns how to end this. */
export function followKeys(): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  addEventListener("keydown", onKey, { signal });
  addEventListener("keydown", onKeyAhead, { signal, capture: true });
  for (const type of ["paste", "cut", "beforeinput"]) {
    addEventListener(type, onEditAhead, { signal, capture: true });
  }
  addEventListener("pointerdown", takeTypedAhead, { signal }); // the field may never load
  return () => listening.abort();
}

/** Until the field is there, an editor can still have the focus. It must get no key. */
function onKeyAhead(event: KeyboardEvent): void {
  if (ahead !== null) {
    event.stopPropagation();
    onKey(event);
  }
}

/** Nor may the browser edit there, as it does for Ctrl+Backspace. Pasted text is kept for the field. */
function onEditAhead(event: Event): void {
  if (ahead !== null) {
    event.stopPropagation();
    event.preventDefault();
    ahead += (event as ClipboardEvent).clipboardData?.getData("text").replace(/\s+/g, " ") ?? "";
  }
}

function onKey(event: KeyboardEvent): void {
  const isBusy = event.defaultPrevented || isComposing(event) || document.querySelector("dialog[open]");
  const run = isBusy ? undefined : commandOf(event);
  if (run !== undefined) {
    event.preventDefault();
    void attempt(run);
  }
}

function commandOf(event: KeyboardEvent): (() => unknown) | undefined {
  const { key, code, altKey } = event;
  const isControl = event.ctrlKey || event.metaKey;
  // Where somebody writes, keys are letters, and the browser or the editor undoes them.
  const isFree = !isWriting(event.composedPath()[0]);
  if (altKey) {
    // A Mac makes a sign of Alt with a letter, which one may want to write.
    const typed = /Mac/.test(navigator.platform) ? key : latinKey(event);
    const letter = /^[a-z]$/.test(typed) ? typed : isFree && /^Key/.test(code) ? code.slice(3).toLowerCase() : "";
    return isControl ? undefined : { b: toggleTree, n: canCreate.value ? askForNote : undefined, t: openToday }[letter];
  }
  if (isControl) {
    return event.shiftKey ? undefined : { o: say, ",": () => go("settings"), p: openPalette, z: isFree && canEdit.value ? undoByKey : undefined }[latinKey(event)];
  }
  if (ahead !== null && (key.length === 1 || key === "Enter")) {
    return () => (ahead += key !== "Enter" ? key : event.shiftKey ? "\n" : "\r");
  }
  if (ahead !== null && (key === "Backspace" || key === "Delete")) {
    return () => key === "Backspace" && (ahead = (ahead ?? "").slice(0, -1));
  }
  if (key === "Escape") {
    ahead = null;
    return isNarrow.value && hasTree.value ? toggleTree : ["say", "settings"].includes(place.value[0]) ? goBack : undefined;
  }
  return isFree ? { "/": say, "?": () => (dialog.value = "keys") }[key] : undefined;
}

function say(): void {
  if (place.value[0] !== "say") {
    ahead = "";
    go("say");
  }
}

function openPalette(): void {
  ahead = "";
  dialog.value = "palette";
}

/** Opens the personal daily note, whichever space the tab shows. */
export function openToday(): Promise<void> {
  return openTodayIn(null);
}

export function openTodayIn(space: string | null): Promise<void> {
  return writingAhead(async () => (await loadPart(() => import("../tree/today.ts"))).goToToday(space));
}

/** Shows the tree and goes there, or hides it. */
export function toggleTree(): void {
  const isIn = document.activeElement?.closest(".tree");
  hasTree.value = !hasTree.value;
  wantsFocus.value = hasTree.value;
  if (isIn) {
    document.querySelector<HTMLElement>(".tree-switch")?.focus();
  }
}

function isWriting(target: EventTarget | undefined): boolean {
  const fields = "input:not([type=checkbox], [type=range]), textarea, select, [contenteditable]";
  return target instanceof HTMLElement && target.matches(fields);
}
