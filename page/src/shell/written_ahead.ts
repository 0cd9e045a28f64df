// Keeps what is written for a note, the search or the palette while its field is not there yet.
//
// A hidden field has the focus meanwhile. So it also gets what is dictated, composed or pasted.

import { abilities } from "../api/abilities.ts";
import { texts } from "../texts/texts.ts";
import { dialog } from "./beside.ts";
import { isComposing } from "./composing.ts";
import { latinKey } from "./keyboard_layout.ts";
import { type Visit, visits } from "./panes.ts";
import { place } from "./route.ts";

/** Null unless the editor is awaited. */
let field: HTMLTextAreaElement | null = null;
/** Null unless the search or the palette is awaited. A note can be loading behind them, so they have their own field. */
let query: { field: HTMLTextAreaElement; enter: { at: number; event: KeyboardEvent } | null; focused: Element | null } | null = null;

function hiddenField(ariaLabel: string): HTMLTextAreaElement {
  return document.body.appendChild(Object.assign(document.createElement("textarea"), { className: "written-ahead", ariaLabel }));
}

export function isWritingAhead(): boolean {
  return field !== null;
}

/** Returns what was written, and removes the field. */
export function takeWrittenAhead(): string {
  const written = field?.value ?? "";
  field?.remove();
  field = null;
  return written;
}

/** Keeps what is written from now on, while `open` finds a thought and goes to its end. */
export async function writingAhead(open: () => Promise<void>): Promise<void> {
  const before = place.value;
  beginWritingAhead();
  try {
    await open();
  } finally {
    if (place.value === before) {
      takeWrittenAhead();
    }
  }
}

/** Keeps what is written from now on, until `takeWrittenAhead`. */
export function beginWritingAhead(): void {
  field ??= hiddenField(texts.thought.writtenAhead);
  field.focus({ preventScroll: true });
}

/** Passes to the new note the letters that were typed after `title` in its field, while the note was being created. */
export function writeAheadAfter(title: string, typed = ""): void {
  if (typed !== title && typed.startsWith(title)) {
    beginWritingAhead();
    field?.setRangeText(typed.slice(title.length), 0, 0, "end");
  }
}

/** Keeps what is written from now on, until `takeQueryAhead`. */
export function beginQueryAhead(): void {
  query ??= { field: hiddenField(texts.common.loading), enter: null, focused: null };
  query.field.onkeydown = onQueryKey;
  query.field.onblur = () => queueMicrotask(focusQuery); // an editor that opens meanwhile must get no key
  focusQuery();
}

/** Returns the element from which the query's hidden field has taken the focus. */
export function focusedBeforeQuery(): Element | null {
  return query?.focused ?? null;
}

function focusQuery(): void {
  const active = document.activeElement;
  if (query !== null && active !== query.field) {
    query.focused = active?.shadowRoot?.activeElement ?? active;
    query.field.focus({ preventScroll: true });
  }
}

function onQueryKey(event: KeyboardEvent): void {
  if (query === null || isComposing(event)) {
    return;
  }
  if (event.key === "Escape") {
    takeQueryAhead();
  } else if (event.key === "Enter" && !event.shiftKey) {
    const at = query.field.value.length;
    query.enter ??= { at, event };
    event.preventDefault();
    query.field.setRangeText("\n", at, at, "end"); // with a modifier, browsers insert no line break
  } else if (event.key === "Tab" || ((event.ctrlKey || event.metaKey) && latinKey(event) === "z")) {
    event.preventDefault(); // the browser's undo would go on into the note
  }
}

/** Returns the text before the first Enter and, if Enter was pressed, the text after it and its event. Gives the focus back. */
export function takeQueryAhead(): [typed: string, afterEnter?: string, enter?: KeyboardEvent] {
  if (query === null) {
    return [""];
  }
  const { field: hidden, enter, focused } = query;
  query = null;
  (focused as HTMLElement | null)?.focus({ preventScroll: true });
  hidden.remove();
  const { value } = hidden;
  return enter !== null && value[enter.at] === "\n" ? [value.slice(0, enter.at), value.slice(enter.at + 1), enter.event] : [value];
}

/** If not, a text with the focus raises a keyboard that covers it. */
export function hasKeys(): boolean {
  return abilities.hasKeyboard && !matchMedia("(pointer: coarse)").matches;
}

/** Whether a note takes typing at once. */
export function takesTyping({ place: [screen, , at], isFound }: Visit): boolean {
  return screen === "thought" && (at === "!" || (isFound === true && hasKeys()));
}

for (const visit of Object.values(visits)) {
  visit.subscribe((now) => (now !== null && takesTyping(now) ? beginWritingAhead() : takeWrittenAhead()));
}
place.subscribe(([screen]) => screen === "say" && takeWrittenAhead());
place.subscribe(([screen]) => screen !== "say" && dialog.peek() !== "palette" && takeQueryAhead());
addEventListener("pointerdown", takeQueryAhead); // the awaited field may never load
