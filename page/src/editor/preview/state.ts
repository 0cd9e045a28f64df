// What the look of a text depends on besides its letters.

import { searchPanelOpen } from "@codemirror/search";
import { type EditorState, Facet, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, ViewPlugin } from "@codemirror/view";
import type { NodeRef } from "../../api/space.ts";
import type { Span } from "../places.ts";

export interface ShownNote extends NodeRef {
  /** Returns its title. A first heading that says the same is not shown again. */
  title: () => string;
  /** What is embedded on the way to this text, each as `KEY#place`. */
  within: readonly string[];
  isDendron: boolean;
}

/** The thought whose text this is. */
export const note = Facet.define<ShownNote, ShownNote>({ combine: ([first]) => first as ShownNote });

const setFocus = StateEffect.define<boolean>();

const hasFocus = StateField.define({
  create: () => false,
  update: (has, { effects }) => effects.findLast((each) => each.is(setFocus))?.value ?? has,
  provide: () => EditorView.focusChangeEffect.of((_, has) => setFocus.of(has)),
});

export const setFound = StateEffect.define<Span>();

/** The place to which a link or a search has led. It is marked until somebody moves the caret. */
export const found = StateField.define<Span | null>({
  create: () => null,
  update: (span, { effects, docChanged, selection }) =>
    effects.findLast((each) => each.is(setFound))?.value ?? (docChanged || selection ? null : span),
  provide: (field) =>
    EditorView.decorations.from(field, (span) =>
      span === null || span.from === span.to ? Decoration.none : Decoration.set(FOUND.range(span.from, span.to)),
    ),
});

const FOUND = Decoration.mark({ tagName: "mark", class: "found" });

const setResting = StateEffect.define<boolean>();

/** The text has the focus only because it was opened. No marks are shown before the first key or click. */
const isResting = StateField.define({
  create: () => false,
  update: (is, transaction) =>
    transaction.effects.findLast((each) => each.is(setResting))?.value ?? (is && !transaction.selection),
});

/** It listens before CodeMirror and the browser, so that they write into the text with its marks. */
const waking = ViewPlugin.define((view) => {
  const wake = (event: Event) => {
    const isModifier = event instanceof KeyboardEvent && /^(?:Alt|Control|Meta|Shift)$/.test(event.key);
    if (view.state.field(isResting) && !isModifier) {
      view.dispatch({ effects: setResting.of(false) });
    }
  };
  for (const type of ["keydown", "beforeinput", "compositionstart", "paste"]) {
    view.dom.addEventListener(type, wake, true);
  }
  return {};
});

/** Makes the text take what is typed. If it `rests`, its look stays as it is until then. */
export function takeFocus(view: EditorView, rests = true): void {
  view.focus();
  // CodeMirror tells of the focus a moment later, and not at all if another transaction comes first.
  view.dispatch({ effects: [setResting.of(rests), setFocus.of(view.hasFocus)] });
}

export const previewState = [hasFocus, found, isResting, waking];

/** Whether the caret is in use. */
export function isActive(state: EditorState): boolean {
  return !state.readOnly && ((state.field(hasFocus) && !state.field(isResting)) || searchPanelOpen(state));
}

/** Whether somebody writes at this part of the text. Then its marks are shown. */
export function isWritten(state: EditorState, { from, to }: Span): boolean {
  return isActive(state) && state.selection.ranges.some((each) => each.from <= to && each.to >= from);
}
