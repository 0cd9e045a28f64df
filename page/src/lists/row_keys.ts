// How one goes through a list by keyboard.

import { latinKey } from "../shell/keyboard_layout.ts";

/** Arrow keys lead to the next row, and `x` marks a thought. */
export function followRows(event: KeyboardEvent): void {
  const focused = event.target as HTMLElement;
  const row = focused.closest("li");
  const rows = [...(event.currentTarget as HTMLElement).querySelectorAll("li")];
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (row === null || event.ctrlKey || event.metaKey || event.altKey) {
    return;
  } else if (step !== undefined) {
    const next = rows[rows.indexOf(row) + step];
    next?.querySelector<HTMLElement>(focused.matches("input") ? "input" : "a, input")?.focus();
  } else if (latinKey(event) === "x") {
    row.querySelector("input")?.click();
  } else {
    return;
  }
  event.preventDefault();
}

/** Returns where somebody goes on by keyboard when the marked thoughts may be gone. */
export function rowAfterMarks(list: HTMLElement | null): HTMLElement | undefined {
  const rows = [...(list?.querySelectorAll<HTMLInputElement>(".alive-row input") ?? [])];
  const after = rows.slice(rows.findLastIndex((each) => each.checked) + 1);
  return after[0] ?? rows.findLast((each) => !each.checked);
}
