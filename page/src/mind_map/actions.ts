// What can be done in a map. Keys, buttons and menus all come from these lists.

import type { MenuEntry } from "../shell/menu.tsx";
import { words } from "./texts.ts";

export interface Action {
  name: string;
  /** Such as `Ctrl+ArrowUp`; menus show the first one. Ctrl stands for ⌘, too. */
  keys?: readonly string[];
  isDisabled?: boolean;
  /** The key raises an event of the browser, which does the work. */
  isNative?: boolean;
  run: () => unknown;
}

export type ActionEntry = Action | "separator" | false;

const SHOWN_KEYS: Record<string, string> = {
  ArrowUp: "↑",
  ArrowDown: "↓",
  ArrowLeft: "←",
  ArrowRight: "→",
};

/** Returns a key with its modifiers, as actions name them. */
export function chordOf({ key, code, ctrlKey, metaKey, altKey, shiftKey }: KeyboardEvent): string {
  const isControl = ctrlKey || metaKey;
  // With Alt on a Mac, and on layouts without Latin letters, only the code tells the key.
  const physical = /^(?:Key|Digit)(.)$/.exec(code)?.[1];
  const isForeign = /^Digit/.test(code) ? altKey && !isControl : !/^[ -~]$/.test(key);
  const name = physical && isForeign && (isControl || altKey) ? physical : key;
  const hasShift = shiftKey && (name.length > 1 || /[a-z]/i.test(name));
  const modifiers = [isControl && "Ctrl", altKey && "Alt", hasShift && "Shift"];
  const last = name === " " ? "Space" : name.length === 1 ? name.toUpperCase() : name;
  return [...modifiers.filter(Boolean), last].join("+");
}

export function actionOf(entries: readonly ActionEntry[], chord: string): Action | undefined {
  return entries.find(
    (each): each is Action =>
      typeof each === "object" && !each.isNative && (each.keys?.includes(chord) ?? false),
  );
}

/** Returns a chord as it is printed on a keyboard. */
export function shownKeys(chord: string): string {
  return chord.replace(/\w+/g, (name) => SHOWN_KEYS[name] ?? words.keyNames[name] ?? name);
}

export function menuOf(entries: readonly ActionEntry[]): MenuEntry[] {
  return entries.map((each) => {
    if (typeof each !== "object") {
      return each;
    }
    const { name, keys: [first] = [], isDisabled, run } = each;
    return { name, keys: first && shownKeys(first), isDisabled, run };
  });
}
