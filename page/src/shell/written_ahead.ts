// Keeps what is written for a note while its editor is not there yet.
//
// A hidden field has the focus meanwhile. So it also gets what is dictated, composed or pasted.

import { abilities } from "../api/abilities.ts";
import { texts } from "../texts/texts.ts";
import { type Visit, visits } from "./panes.ts";
import { place } from "./route.ts";

/** Null unless the editor is awaited. */
let field: HTMLTextAreaElement | null = null;

/** The visit whose editor is awaited, once that is known. */
let meantFor: Visit | null = null;

export function isWritingAhead(): boolean {
  return field !== null;
}

/** Returns what was written, and removes the field. */
export function takeWrittenAhead(): string {
  const written = field?.value ?? "";
  field?.remove();
  field = meantFor = null;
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
  field ??= document.body.appendChild(Object.assign(document.createElement("textarea"), { className: "written-ahead", ariaLabel: texts.thought.writtenAhead }));
  field.focus({ preventScroll: true });
}

/** Passes to the new note the letters that were typed after `title` in its field, while the note was being created. */
export function writeAheadAfter(title: string, typed = ""): void {
  if (typed !== title && typed.startsWith(title)) {
    beginWritingAhead();
    field?.setRangeText(typed.slice(title.length), 0, 0, "end");
  }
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
  visit.subscribe((now) => {
    // What was typed for a note of one space must not reach another.
    if (now === null || !takesTyping(now) || (meantFor && meantFor.space !== now.space)) {
      takeWrittenAhead();
    }
    if (now !== null && takesTyping(now)) {
      beginWritingAhead();
      meantFor = now;
    }
  });
}
place.subscribe(([screen]) => screen === "say" && takeWrittenAhead());
