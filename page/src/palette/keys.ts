// Keys that work everywhere. `palette/texts.ts` lists them for people.

import { askForNote } from "../actions/arranging.ts";
import { dialog, hasTree, isNarrow, wantsFocus } from "../shell/beside.ts";
import { isComposing } from "../shell/composing.ts";
import { latinKey } from "../shell/keyboard_layout.ts";
import { loadPart } from "../shell/loading.ts";
import { attempt } from "../shell/notice.tsx";
import { go, goBack, place } from "../shell/route.ts";
import { undoByKey } from "../shell/undo.ts";
import { writingAhead } from "../shell/written_ahead.ts";

/** Begins to listen for the keys; returns how to end this. */
export function followKeys(): () => void {
  addEventListener("keydown", onKey);
  return () => removeEventListener("keydown", onKey);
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
    return isControl ? undefined : { b: toggleTree, n: () => askForNote(null), t: openToday }[letter];
  }
  if (isControl) {
    return event.shiftKey ? undefined : { o: say, ",": () => go("settings"), p: openPalette, z: isFree ? undoByKey : undefined }[latinKey(event)];
  }
  if (key === "Escape") {
    return isNarrow.value && hasTree.value ? toggleTree : place.value[0] === "say" || place.value[0] === "settings" ? goBack : undefined;
  }
  return isFree ? { "/": say, "?": () => (dialog.value = "keys") }[key] : undefined;
}

function say(): void {
  if (place.value[0] !== "say") {
    go("say");
  }
}

function openPalette(): void {
  dialog.value = "palette";
}

/** Opens the personal daily note. */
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
