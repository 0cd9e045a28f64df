// The actions of a note, in the order of its menu.

import type { VNode } from "preact";
import { askToMove } from "../actions/arranging.ts";
import { askToPost } from "../actions/asking.ts";
import { askToErase, deleteNote } from "../actions/deleting.ts";
import { erasing } from "../actions/erasing.ts";
import { moveCommands } from "../actions/move.tsx";
import { abilities } from "../api/abilities.ts";
import { isReachable } from "../api/client.ts";
import type { CircleDocument } from "../api/schema.ts";
import type { VaultNode } from "../api/space.ts";
import { canEdit } from "../api/spaces.ts";
import { AskingMap } from "../circles/asking_map.tsx";
import { words as mapWords } from "../circles/map_texts.ts";
import { fileOf } from "../editor/file.ts";
import { outputCommands } from "../editor/open_note.ts";
import { words as erasingWords } from "../erasing/texts.ts";
import { words as mindMapWords } from "../mind_map/texts.ts";
import { Tell } from "../posting/tell.tsx";
import type { MenuEntry, MenuItem, Submenu } from "../shell/menu.tsx";
import { canSplit, type Pane } from "../shell/panes.ts";
import { goIn, openNote } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { setPinned } from "../tree/pins.ts";
import { arrange } from "../tree/texts.ts";
import { commentCommands, editingCommands } from "./note_commands.tsx";
import { showTab } from "./panel_state.ts";
import { words } from "./texts.ts";

export interface NoteMenuContext {
  node: VaultNode;
  pane: Pane;
  isPinned: boolean;
  /** Whether there is a folder into which the note could be moved. */
  hasFolders: boolean;
  circles: readonly CircleDocument[];
  /** Renders a dialog until it calls `close`. */
  show: (dialog: (close: () => void, now: NoteMenuContext) => VNode) => void;
}

/** It has at most twelve entries. Put a new action into one of its submenus. */
export function noteMenu(context: NoteMenuContext): (MenuEntry | Submenu)[] {
  const { node, pane, isPinned, hasFolders } = context;
  const { space, key } = node;
  const { palette, panel, sheet, writing } = texts;
  const [mayEdit, isMain, hasText] = [canEdit(space), pane === "main", fileOf(node) === null];
  const within = isMain ? "main > :not(.second-pane)" : ".second-pane";
  const isOnlyName = ["placeholder", "tag"].includes(node.type) && !node.body;
  const editing = hasText ? usable(editingCommands(context)) : [];
  const template = editing.find(({ name }) => name === writing.insertTemplate);
  const folding = editing.filter(({ name }) => [writing.foldAll, writing.unfoldAll].includes(name));
  const adding = editing.filter((each) => each !== template && !folding.includes(each));
  const isOnline = isReachable.value;
  const mayArrange = mayEdit && (isOnline || abilities.canWorkOffline);
  const eraseVersions = () => {
    erasing.value = { space, what: "versions", keys: [key] };
  };
  return [
    isMain && canSplit.value && { name: sheet.openBeside, run: () => openNote(node, "", "second") },
    submenu(words.menus.view, [
      hasText && { name: mindMapWords.openMap, run: () => goIn(space, "mind-map", key) },
      isOnline && {
        name: mindMapWords.openNeighbourhood,
        run: () => goIn(space, "neighbourhood", key),
      },
      { name: panel.showInGraph, run: () => goIn(space, "graph", key) },
      isMain && isOnline && { name: texts.past.title, run: () => showTab("history") },
      ...folding,
    ]),
    "separator",
    mayEdit && {
      name: texts.common.rename,
      run: () => document.querySelector<HTMLElement>(`${within} .sheet-rename`)?.click(),
    },
    mayArrange && {
      name: isPinned ? palette.does.unpin : palette.does.pin,
      run: () => setPinned(node, !isPinned),
    },
    mayArrange && hasFolders && !isOnlyName && { name: arrange.move, run: () => askToMove([node]) },
    ...(isOnline && !isOnlyName ? moveCommands(node) : []),
    "separator",
    isOnline && (template ?? false),
    submenu(words.menus.add, adding),
    hasText && submenu(texts.comments.name, commentCommands(context)),
    "separator",
    submenu(words.menus.export, outputCommands(node)),
    isOnline && submenu(texts.circles.name, circleCommands(context)),
    "separator",
    mayArrange && { name: texts.several.delete, run: () => deleteNote(node) },
    mayArrange &&
      abilities.canAdminister &&
      submenu(words.menus.erase, [
        { name: erasingWords.buttons.thoughts, run: () => askToErase(node) },
        { name: erasingWords.buttons.versions, run: eraseVersions },
      ]),
  ];
}

function circleCommands({ node, circles, show }: NoteMenuContext): MenuEntry[] {
  const { key } = node;
  return [
    ...circles.map((circle) => ({
      name: texts.thought.tell(circle.name),
      kind: "others" as const,
      run: () => show((close, now) => <Tell node={now.node} circle={circle} onClose={close} />),
    })),
    circles.length > 0 &&
      node.type !== "file" && {
        name: texts.posting.postHeadings,
        kind: "others",
        run: () => askToPost({ notes: { keys: [key], headings: true } }),
      },
    abilities.canAdminister &&
      circles.some(({ reader }) => reader?.on_map) && {
        name: mapWords.ask,
        run: () =>
          show((close, now) => <AskingMap of={key} circles={now.circles} onClose={close} />),
      },
  ];
}

function submenu(name: string, entries: readonly MenuEntry[]): Submenu | false {
  const items = usable(entries);
  return items.length > 0 && { name, items };
}

function usable(entries: readonly MenuEntry[]): MenuItem[] {
  return entries.filter((each) => typeof each === "object").filter((each) => !each.isDisabled);
}
