// Keeps what is written for a new thought while its editor is not there yet.
//
// A hidden field has the focus meanwhile. So it also gets what is dictated, composed or pasted.

import { texts } from "../texts/texts.ts";
import { place } from "./route.ts";

/** Null unless the editor is awaited. */
let field: HTMLTextAreaElement | null = null;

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
  field ??= document.body.appendChild(document.createElement("textarea"));
  Object.assign(field, { className: "written-ahead", ariaLabel: texts.thought.writtenAhead });
  field.focus({ preventScroll: true });
}

place.subscribe(([screen, , at]) => {
  if (screen === "thought" && at === "!") {
    beginWritingAhead();
  } else {
    takeWrittenAhead();
  }
});
