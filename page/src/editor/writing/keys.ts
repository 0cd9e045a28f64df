// The keys of a text. `../keys_list.ts` tells people of them.

import { defaultKeymap } from "@codemirror/commands";
import { deleteMarkupBackward, insertNewlineContinueMarkupCommand } from "@codemirror/lang-markdown";
import { forceParsing } from "@codemirror/language";
import { findNext, findPrevious, closeSearchPanel, openSearchPanel, search } from "@codemirror/search";
import { EditorState, Prec, StateEffect, StateField } from "@codemirror/state";
import { type Command, EditorView, ViewPlugin, keymap } from "@codemirror/view";
import { latinKey } from "../../shell/keyboard_layout.ts";
import { tell } from "../../shell/notice.tsx";
import { activePane, paneOf } from "../../shell/panes.ts";
import { words } from "../texts.ts";
import { around, makeLink, moveEntries, toggle, toggleTask } from "./commands.ts";
import { foldControls } from "./fold_controls.ts";
import { menuCommands } from "./menu_commands.ts";
import { moveToCell } from "./table_commands.ts";
import { tableControls } from "./table_controls.ts";
import { typedBlanks } from "./typed_blanks.ts";

const PANEL = "editor search-panel";
const TAKES_TAB = /^(?:ListItem|Table)$/;

const freeTab = StateEffect.define();

/** After Escape, Tab leaves a list or a table, until the caret moves. */
const isTabFree = StateField.define({
  create: () => false,
  update: (is, { effects, selection }) => effects.some((each) => each.is(freeTab)) || (is && !selection),
});

function onTab(isForward: boolean): Command {
  return (view) =>
    !view.state.field(isTabFree) &&
    (moveToCell(isForward)(view) || moveEntries(isForward)(view) || (isForward && around(view.state, TAKES_TAB) !== null));
}

const onEscape: Command = (view) => {
  const isHeld = !view.state.field(isTabFree) && around(view.state, TAKES_TAB) !== null;
  if (isHeld) {
    view.dispatch({ effects: freeTab.of(null) });
    tell(words.tabLeaves);
  }
  return isHeld;
};

/** These work wherever the focus is: the browser's own search sees only the lines that are in view. */
const findKeys = ViewPlugin.define((view) => {
  const onKey = (event: KeyboardEvent) => {
    const field = { f: "search", h: "replace" }[latinKey(event)];
    const isMac = /Mac/.test(navigator.platform); // there Ctrl+F and Ctrl+H move and delete
    const isPressed = (isMac ? event.metaKey : event.ctrlKey) && !event.altKey && !event.shiftKey;
    if (field !== undefined && isPressed && paneOf(view.dom) === activePane.value && document.querySelector("dialog[open]") === null) {
      event.preventDefault();
      openSearchPanel(view);
      const sought = view.dom.querySelector<HTMLInputElement>("input[name=search]")?.value;
      view.dom.querySelector<HTMLInputElement>(`input[name=${sought ? field : "search"}]`)?.focus();
    }
  };
  addEventListener("keydown", onKey);
  return { destroy: () => removeEventListener("keydown", onKey) };
});

/** CodeMirror's own commands read the tree as it is, and on a busy device the parser is behind what was typed. */
function catchUp(view: EditorView): false {
  const { doc, selection } = view.state; // after a paste, the caret is beyond the viewport
  forceParsing(view, doc.lineAt(selection.main.to).to, Number.MAX_SAFE_INTEGER);
  return false;
}

const parsedFirst = Prec.highest(
  EditorView.domEventHandlers({
    keydown: ({ key, ctrlKey, metaKey }, view) => (key === "Enter" || key === "Backspace" || ctrlKey || metaKey) && catchUp(view),
    paste: (_, view) => catchUp(view),
  }),
);

export const keys = [
  parsedFirst,
  isTabFree,
  findKeys,
  foldControls,
  menuCommands,
  tableControls,
  typedBlanks,
  search({ literal: true, scrollToMatch: (range) => EditorView.scrollIntoView(range, { y: "center" }) }),
  EditorState.phrases.of(words.phrases),
  keymap.of([
    { key: "Mod-b", run: toggle("StrongEmphasis", "**") },
    { key: "Mod-i", run: toggle("Emphasis", "*") },
    { key: "Mod-k", run: makeLink },
    { key: "Mod-Enter", run: toggleTask },
    { key: "Enter", run: insertNewlineContinueMarkupCommand({ nonTightLists: false }) },
    { key: "Backspace", run: deleteMarkupBackward },
    { key: "Tab", run: onTab(true), shift: onTab(false) },
    { key: "F3", run: findNext, shift: findPrevious, scope: PANEL, preventDefault: true },
    { key: "Mod-g", run: findNext, shift: findPrevious, scope: PANEL, preventDefault: true },
    { key: "Escape", run: closeSearchPanel, scope: PANEL },
    { key: "Escape", run: onEscape },
    ...defaultKeymap,
  ]),
];
