// The keys of a table, and the menu for its rows and columns.

import { syntaxTree } from "@codemirror/language";
import type { EditorState, StateCommand } from "@codemirror/state";
import { type Command, Decoration, EditorView, keymap, WidgetType } from "@codemirror/view";
import { h, render } from "preact";
import { Menu, type MenuAnchor, type MenuEntry } from "../../shell/menu.tsx";
import { texts } from "../../texts/texts.ts";
import { isActive } from "../preview/state.ts";
import { hasTableMenu, setTableMenu, tableNodeAt } from "../preview/table.ts";
import { quietButton } from "./fold_controls.ts";
import { tableCaret } from "./table_caret.ts";
import { breakInCell, isInTable, moveDown, tableCommands } from "./table_commands.ts";

const words = texts.writing;
const KEYS: Record<string, string> = { rowUp: "Alt+↑", rowDown: "Alt+↓" };
/** In a table that runs from the right, the column before is on the right. */
const MIRRORED: Record<string, keyof typeof tableCommands> = {
  columnBack: "columnForward",
  columnForward: "columnBack",
  alignStart: "alignEnd",
  alignEnd: "alignStart",
};

function entriesOf(view: EditorView): MenuEntry[] {
  const isMirrored = view.textDirectionAt(view.state.selection.main.head) !== 0;
  return (Object.keys(tableCommands) as (keyof typeof tableCommands)[]).flatMap((name) => {
    const command = tableCommands[(isMirrored && MIRRORED[name]) || name];
    const entry = {
      name: words.table[name],
      keys: KEYS[name],
      isDisabled: !command({ state: view.state, dispatch: () => undefined }),
      run: () => command(view),
    };
    return name === "deleteRow" ? [entry, "separator" as const] : [entry];
  });
}

function openMenu(view: EditorView, at: MenuAnchor): void {
  const host = document.body.appendChild(document.createElement("div"));
  const onClose = () => {
    removeEventListener("hashchange", onClose);
    render(null, host);
    host.remove();
    view.focus();
    view.dispatch({ effects: setTableMenu.of(false) });
  };
  addEventListener("hashchange", onClose);
  view.dispatch({ effects: setTableMenu.of(true) });
  render(h(Menu, { name: words.tableMenu, entries: entriesOf(view), at, onClose }), host);
}

const openMenuAtCaret: Command = (view) => {
  const caret = isInTable(view) ? view.coordsAtPos(view.state.selection.main.head) : null;
  if (caret !== null) {
    openMenu(view, { x: caret.left, y: caret.bottom });
  }
  return caret !== null;
};

/** The button beside the row with the caret. */
class Handle extends WidgetType {
  toDOM(view: EditorView): HTMLElement {
    const button = quietButton("table-handle", words.tableMenu, () => {
      const { left, bottom } = button.getBoundingClientRect();
      openMenu(view, { x: left, y: bottom });
    });
    return Object.assign(button, { title: words.tableMenu, ariaHasPopup: "menu" });
  }
}

const HANDLE = Decoration.widget({ widget: new Handle(), side: 1 }); // inside the first cell

function handleOf(state: EditorState) {
  const line = state.doc.lineAt(state.selection.main.head);
  const isWanted = line.text.includes("|") && (isActive(state) || state.field(hasTableMenu));
  const node = isWanted ? tableNodeAt(syntaxTree(state), line) : null;
  return Decoration.set(node === null ? [] : HANDLE.range(line.from));
}

/** Where a row cannot move, CodeMirror would move its line over the rule. */
function orNothing(command: StateCommand): StateCommand {
  return (target) => command(target) || isInTable(target);
}

export const tableControls = [
  hasTableMenu,
  tableCaret,
  EditorView.decorations.of(({ state }) => handleOf(state)),
  keymap.of([
    { key: "Enter", run: moveDown, shift: breakInCell },
    { key: "Alt-ArrowUp", run: orNothing(tableCommands.rowUp) },
    { key: "Alt-ArrowDown", run: orNothing(tableCommands.rowDown) },
    { key: "Shift-F10", run: openMenuAtCaret },
    { key: "ContextMenu", run: openMenuAtCaret },
  ]),
];
