// A popup menu, by the ARIA menu pattern. `MenuButton` opens one from a button, `Menu` at a point.

import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { menuCorner, typeAhead } from "./menu_place.ts";
import { attempt } from "./notice.tsx";

const TYPING_MS = 700; // letters within this time are one word
const GAP = 4; // pixels between a button and its menu

export interface MenuItem {
  name: string;
  /** The shortcut that does the same, such as "Alt+W". It is only shown. */
  keys?: string | undefined;
  /** For a choice that stays: whether it is made. */
  isChecked?: boolean | undefined;
  isDisabled?: boolean | undefined;
  /** `others` for what other people will see. */
  kind?: "others" | undefined;
  /** Runs after the focus has returned. If the daemon refuses it, a notice says why. */
  run: () => unknown;
}

/** `false` is left out, and so is a separator that separates nothing. */
export type MenuEntry = MenuItem | "separator" | false;

/** Its items take the place of the menu's, which also fits a narrow window. */
export interface Submenu {
  name: string;
  items: MenuItem[];
}

export function isSubmenu(entry: MenuEntry | Submenu): entry is Submenu {
  return typeof entry === "object" && "items" in entry;
}

/** An element, or a point of the window such as `{ x: event.clientX, y: event.clientY }`. */
export type MenuAnchor = Element | { x: number; y: number };

interface MenuProps {
  /** What a screen reader says. */
  name: string;
  entries: readonly (MenuEntry | Submenu)[];
  at: MenuAnchor;
  /** Must stop rendering the menu. */
  onClose: () => void;
}

/** Takes the focus while it is rendered, and gives it back. Keys and clicks in it reach no ancestor. */
export function Menu({ name, entries, at, onClose }: MenuProps) {
  const element = useRef<HTMLDivElement>(null);
  const opener = useRef<Element | null>(null);
  const typed = useRef({ letters: "", time: 0 });
  const [last, setLast] = useState({ name: "", isOpen: false });
  const submenu = entries.filter(isSubmenu).find((each) => last.isOpen && each.name === last.name);
  const shown = withoutIdleSeparators(submenu ? [submenu, "separator", ...submenu.items] : entries);
  const items = () => [...(element.current?.querySelectorAll("button") ?? [])];
  const close = useRef(onClose);
  close.current = () => {
    (opener.current as HTMLElement | null)?.focus({ preventScroll: true });
    onClose();
  };

  useLayoutEffect(() => {
    const menu = element.current as HTMLDivElement;
    opener.current = focused();
    menu.showPopover?.(); // in the top layer, no ancestor clips it
  }, []);
  useLayoutEffect(() => {
    const first = submenu ? items()[1] : items().find((each) => each.textContent === last.name);
    (first ?? items()[0])?.focus({ preventScroll: true });
  }, [submenu?.name]);
  useLayoutEffect(() => {
    const menu = element.current as HTMLDivElement;
    const onPress = (event: Event) => {
      // The button of the menu closes it by its own click.
      const isOwn = (target: EventTarget) =>
        target === menu || (target === at && target instanceof Element && target.ariaHasPopup);
      if (!event.composedPath().some(isOwn)) {
        close.current();
      }
    };
    const ending = new AbortController();
    const { signal } = ending;
    position(menu, at);
    addEventListener("resize", () => position(menu, at), { signal });
    addEventListener("pointerdown", onPress, { capture: true, signal });
    return () => ending.abort();
  }, [at, shown.length, submenu?.name]);

  const onKeyDown = (event: KeyboardEvent) => {
    const { key, timeStamp } = event;
    const all = items();
    const current = all.indexOf(document.activeElement as HTMLButtonElement);
    const steps: Record<string, number> = {
      ArrowDown: (current + 1) % all.length,
      ArrowUp: Math.max(current, 0) - 1,
      Home: 0,
      End: -1,
    };
    const step = steps[key];
    const before = timeStamp - typed.current.time < TYPING_MS ? typed.current.letters : "";
    const isLetter = /^.$/u.test(key) && !event.ctrlKey && !event.metaKey && !event.altKey;
    event.stopPropagation();
    if (submenu && (key === "ArrowLeft" || key === "Escape")) {
      choose(submenu);
    } else if (key === "ArrowRight" && all[current]?.matches("[aria-expanded=false]")) {
      all[current].click();
    } else if (key === "Escape" || key === "Tab") {
      close.current();
    } else if (step !== undefined) {
      all.at(step)?.focus();
    } else if (isLetter && (key !== " " || before !== "")) {
      typed.current = { letters: before + key, time: timeStamp };
      const names = all.map((item) => item.textContent ?? "");
      all[typeAhead(names, current, before + key)]?.focus();
    } else {
      return; // Enter and Space click
    }
    event.preventDefault();
  };
  const choose = (item: MenuItem | Submenu) => {
    if (isSubmenu(item)) {
      setLast({ name: item.name, isOpen: !submenu });
    } else if (!item.isDisabled) {
      close.current();
      void attempt(item.run);
    }
  };
  const keepInside = (event: Event) => event.stopPropagation();
  return (
    <div
      ref={element}
      class="menu"
      role="menu"
      aria-label={name}
      popover="manual"
      tabIndex={-1}
      onKeyDown={onKeyDown}
      onClick={keepInside}
      onPointerDown={keepInside}
      onContextMenu={(event) => {
        event.preventDefault();
        keepInside(event);
      }}
    >
      {shown.map((entry, index) =>
        entry === "separator" ? (
          <hr key={index} />
        ) : (
          <Item
            key={entry.name}
            item={entry}
            isExpanded={isSubmenu(entry) ? entry === submenu : undefined}
            onChoose={() => choose(entry)}
          />
        ),
      )}
    </div>
  );
}

interface ItemProps {
  item: Omit<MenuItem, "run">;
  /** Only a submenu has it. */
  isExpanded: boolean | undefined;
  onChoose: () => void;
}

function Item({ item, isExpanded, onChoose }: ItemProps) {
  const { name, keys, isChecked, isDisabled, kind } = item;
  const role =
    isChecked === undefined
      ? ({ role: "menuitem" } as const)
      : ({ role: "menuitemcheckbox", "aria-checked": isChecked } as const);
  return (
    <button
      type="button"
      class={kind && `menu-${kind}`}
      {...role}
      aria-label={name}
      aria-keyshortcuts={keys}
      aria-expanded={isExpanded}
      aria-disabled={isDisabled}
      // A menu that scrolls needs a focusable child for axe. Tab closes the menu in any case.
      tabIndex={0}
      onClick={onChoose}
      onPointerMove={({ currentTarget }) => currentTarget.focus({ preventScroll: true })}
    >
      <span dir="auto">{name}</span>
      {keys && abilities.hasKeyboard && <kbd data-keys={keys} />}
    </button>
  );
}

interface MenuButtonProps extends Pick<MenuProps, "name" | "entries"> {
  class?: string;
  /** Three dots, unless it is given. */
  children?: ComponentChildren;
}

/** A button called `name` that opens a menu. */
export function MenuButton({ name, entries, class: className, children }: MenuButtonProps) {
  const [button, setButton] = useState<HTMLElement | null>(null);
  const open = (target: HTMLElement) => {
    target.focus(); // Safari does not focus a button on a click
    setButton(button === null ? target : null);
  };
  return (
    <>
      <button
        type="button"
        class={className ?? "menu-button"}
        aria-label={name}
        title={name}
        aria-haspopup="menu"
        aria-expanded={button !== null}
        onClick={({ currentTarget }) => open(currentTarget)}
        onKeyDown={(event) => {
          if (event.key === "ArrowDown") {
            event.preventDefault();
            open(event.currentTarget);
          }
        }}
      >
        {children ?? (
          <svg class="menu-dots" viewBox="0 0 16 16" aria-hidden="true">
            <path d="M3 8h.01M8 8h.01M13 8h.01" />
          </svg>
        )}
      </button>
      {button && <Menu name={name} entries={entries} at={button} onClose={() => setButton(null)} />}
    </>
  );
}

function withoutIdleSeparators(entries: MenuProps["entries"]) {
  const given = entries.filter((entry) => entry !== false);
  const last = given.findLastIndex((entry) => entry !== "separator");
  const followsItem = (index: number) => typeof given[index - 1] === "object";
  return given.filter(
    (entry, index) => entry !== "separator" || (followsItem(index) && index < last),
  );
}

/** Returns the element with the focus, also in a shadow root such as the editor's. */
export function focused(): Element | null {
  let element = document.activeElement;
  while (element?.shadowRoot?.activeElement) {
    element = element.shadowRoot.activeElement;
  }
  return element;
}

function position(menu: HTMLElement, at: MenuAnchor): void {
  const isElement = at instanceof Element;
  const { left, right, top, bottom } = isElement
    ? at.getBoundingClientRect()
    : new DOMRect(at.x, at.y);
  const gap = isElement ? GAP : 0;
  const anchor = { left, right, top: top - gap, bottom: bottom + gap };
  // Its origin and scale are measured, because an ancestor can be zoomed.
  Object.assign(menu.style, { left: "0", top: "0" });
  const box = menu.getBoundingClientRect();
  const zoom = box.width / menu.offsetWidth;
  const window = { width: document.documentElement.clientWidth, height: innerHeight };
  const { x, y } = menuCorner(anchor, box, window);
  Object.assign(menu.style, { left: `${(x - box.x) / zoom}px`, top: `${(y - box.y) / zoom}px` });
}
