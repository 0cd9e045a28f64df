// Lets somebody arrange the tree of folders: its menus, keys, selection and drags.

import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { type Arranged, type Arranging, arranging } from "../actions/arranging.ts";
import { abilities } from "../api/abilities.ts";
import { Menu, type MenuAnchor, type MenuEntry } from "../shell/menu.tsx";
import { attempt } from "../shell/notice.tsx";
import { canSplit, wantsBeside } from "../shell/panes.ts";
import { Button } from "../shell/pieces.tsx";
import { openNote } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { beginDrag, dragLeave, dragOver, drop, endDrag } from "./dragging.ts";
import { askToDelete, shownName } from "./moves.ts";
import {
  add,
  beginAt,
  concerned,
  folderAt,
  isMovable,
  itemOf,
  rowAt,
  selectUpTo,
  toggle,
} from "./selecting.ts";
import { selected, unselect, wayOf } from "./state.ts";
import { arrange } from "./texts.ts";

const LONG_PRESS_MS = 500;
const SLIP = 10; // pixels that a resting finger may move

function ask(question: Arranging): void {
  arranging.value = question;
}

function askToPost(items: readonly Arranged[]): void {
  const keys = items.flatMap(({ key }) => key ?? []);
  const folders = items.flatMap(({ key, path }) => (key === null ? path : []));
  ask({ what: "post", notes: { keys, folders } });
}

/** Handles the events of all rows in it. */
export function Arrangeable({ children }: { children: ComponentChildren }) {
  const [menu, setMenu] = useState<{ row: HTMLElement; at: MenuAnchor } | null>(null);
  const press = useRef({ isTouch: false, isLong: false, x: 0, y: 0, timer: 0 });
  const endPress = () => clearTimeout(press.current.timer);
  const openMenu = (row: HTMLElement, at: MenuAnchor) => {
    row.querySelector<HTMLElement>("a, button")?.focus({ preventScroll: true });
    setMenu({ row, at });
  };
  useEffect(() => unselect, []);

  // Safari on iOS has no event for a long press.
  const onPointerDown = ({ target, pointerType, clientX: x, clientY: y }: PointerEvent) => {
    const row = rowAt(target);
    endPress();
    press.current = { isTouch: pointerType === "touch", isLong: false, x, y, timer: 0 };
    if (row !== null && press.current.isTouch) {
      press.current.timer = window.setTimeout(() => {
        press.current.isLong = true;
        openMenu(row, { x, y });
      }, LONG_PRESS_MS);
    }
  };
  const onPointerMove = ({ clientX, clientY }: PointerEvent) => {
    if (Math.hypot(clientX - press.current.x, clientY - press.current.y) > SLIP) {
      endPress();
    }
  };
  const onTouchEnd = (event: TouchEvent) => {
    if (press.current.isLong && event.cancelable) {
      event.preventDefault(); // else a click follows, and takes the focus from the menu
      press.current.isLong = false;
    }
  };
  const onContextMenu = (event: MouseEvent) => {
    const row = rowAt(event.target);
    if (row !== null) {
      event.preventDefault();
      endPress();
      press.current.isLong = press.current.isTouch;
      if (menu === null) {
        openMenu(row, { x: event.clientX, y: event.clientY });
      }
    }
  };
  const onClick = (event: MouseEvent) => {
    const row = rowAt(event.target);
    const button = (event.target as Element).closest(".tree-more");
    if (row === null || wantsBeside(event)) {
      return;
    }
    const item = itemOf(row);
    const isAdding = press.current.isTouch && selected.value.size > 0 && item.key !== null;
    if (press.current.isLong) {
      press.current.isLong = false;
    } else if (button !== null) {
      openMenu(row, button);
    } else if (item.path === "") {
      return; // a note without a file is not selected
    } else if (event.shiftKey) {
      selectUpTo(item);
    } else if (event.ctrlKey || event.metaKey || isAdding) {
      add(item);
    } else {
      if (item.key !== null) {
        unselect(); // a folder is opened to select more in it
        beginAt(item);
      }
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const row = rowAt(event.target);
    press.current = { ...press.current, isTouch: false, isLong: false };
    const run = row && commandOf(event, row, () => openMenu(row, row));
    if (run) {
      event.preventDefault();
      event.stopPropagation();
      run();
    }
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the rows in it are links and buttons
    <div
      class="tree-folders"
      onClickCapture={onClick}
      onKeyDown={onKeyDown}
      onContextMenu={onContextMenu}
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onPointerUp={endPress}
      onPointerCancel={endPress}
      onTouchEnd={onTouchEnd}
      onDragStart={(event) => (press.current.isTouch ? event.preventDefault() : beginDrag(event))}
      onDragEnter={dragOver}
      onDragOver={dragOver}
      onDragLeave={dragLeave}
      onDrop={drop}
      onDragEnd={endDrag}
    >
      {children}
      {menu && (
        <Menu
          name={shownName(itemOf(menu.row)) || arrange.menu}
          entries={entriesOf(menu.row)}
          at={menu.at}
          onClose={() => setMenu(null)}
        />
      )}
    </div>
  );
}

/** Says how many rows are selected, and offers what can be done with them. */
export function Selection() {
  const items = [...selected.value.values()];
  return (
    <div class="tree-selection" hidden={items.length === 0}>
      <span role="status">{items.length > 0 && arrange.selected(items.length)}</span>
      <Button kind="text" onClick={() => ask({ what: "move", items })}>
        {arrange.move}
      </Button>
      {items[0]?.space === null && (
        <Button kind="text" onClick={() => askToPost(items)}>
          {arrange.post}
        </Button>
      )}
      <Button kind="text" onClick={() => askToDelete(items)}>
        {texts.several.delete}
      </Button>
      <Button kind="text" onClick={unselect}>
        {arrange.unselect}
      </Button>
    </div>
  );
}

function commandOf(
  event: KeyboardEvent,
  row: HTMLElement,
  openMenu: () => void,
): (() => void) | null {
  const { key, shiftKey } = event;
  const item = itemOf(row);
  if (key === "ContextMenu" || (key === "F10" && shiftKey)) {
    return openMenu;
  }
  if (key === "F2" && isMovable(item)) {
    return () => ask({ what: "rename", item });
  }
  if (key === "Delete" && (item.key !== null || isMovable(item))) {
    return () => void attempt(() => askToDelete(concerned(item)));
  }
  if (item.path === "") {
    return null;
  }
  // Space alone opens a folder.
  if (key === " " && (item.key !== null || shiftKey || event.ctrlKey)) {
    return () => toggle(item);
  }
  if (shiftKey && (key === "ArrowDown" || key === "ArrowUp")) {
    return () => extend(row, key === "ArrowDown" ? 1 : -1);
  }
  return key === "Escape" && selected.value.size > 0 ? unselect : null;
}

function extend(row: HTMLElement, step: number): void {
  const rows = [...document.querySelectorAll<HTMLElement>(".tree-row[data-path]")];
  const next = rows[rows.indexOf(row) + step] ?? row;
  if (!selected.value.has(wayOf(itemOf(row)))) {
    beginAt(itemOf(row));
  }
  selectUpTo(itemOf(next));
  next.querySelector<HTMLElement>("a, button")?.focus();
}

function entriesOf(row: HTMLElement): MenuEntry[] {
  const item = itemOf(row);
  const items: Arranged[] = concerned(item);
  const move = { name: arrange.move, run: () => ask({ what: "move", items }) };
  const deletion = { name: texts.several.delete, run: () => askToDelete(items) };
  const { space, key } = item;
  const beside = key !== null &&
    items.length === 1 &&
    canSplit.value && {
      name: texts.sheet.openBeside,
      run: () => openNote({ space, key }, "", "second"),
    };
  if (item.path === "") {
    return [beside, move, deletion];
  }
  const folder = folderAt(item);
  const isOne = items.length === 1;
  const canChange = isMovable(item);
  const canShare =
    isOne && canChange && item.key === null && space === null && abilities.canAdminister;
  return [
    beside,
    isOne && { name: arrange.newNote, run: () => ask({ what: "note", folder }) },
    isOne && { name: arrange.newFolder, run: () => ask({ what: "folder", folder }) },
    "separator",
    isOne &&
      canChange && {
        name: arrange.renameRow,
        keys: "F2",
        run: () => ask({ what: "rename", item }),
      },
    canChange && move,
    canShare && {
      name: arrange.share,
      run: () => ask({ what: "share", path: item.path }),
    },
    space === null &&
      (item.key === null || !isOne) && {
        name: arrange.post,
        kind: "others",
        run: () => askToPost(items),
      },
    canChange && {
      name: arrange.select,
      isChecked: selected.value.has(wayOf(item)),
      run: () => toggle(item),
    },
    "separator",
    canChange && deletion,
  ];
}
