// Selects several topics, by mouse and by keyboard.

import type { View } from "./view.ts";

function selectedKeys({ selected, state }: View): string[] {
  return [selected.key, ...state.alsoSelected.peek()];
}

export function isSelected(view: View, key: string): boolean {
  return selectedKeys(view).includes(key);
}

export function toggleSelected(view: View, key: string): void {
  const keys = selectedKeys(view);
  view.selectAll(keys.includes(key) ? keys.filter((each) => each !== key) : [key, ...keys]);
}

/** Selects all from the current topic to another one. */
export function selectRange({ rows, selected, selectAll }: View, key: string): void {
  const keys = rows.map(({ topic }) => topic.key);
  const [from, to] = [keys.indexOf(selected.key), keys.indexOf(key)];
  selectAll(from < to ? keys.slice(from, to + 1) : keys.slice(to, from + 1).reverse());
}

/** Adds the next or the previous sibling. Going back takes the last one out again. */
export function selectSibling(view: View, step: 1 | -1): void {
  const siblings = view.tree.topics.get(view.selected.parent ?? "")?.children ?? [];
  const key = siblings[siblings.indexOf(view.selected.key) + step];
  const keys = selectedKeys(view);
  if (key !== undefined) {
    view.selectAll([...new Set([key, ...keys.slice(Number(keys.includes(key)))])]);
  }
}
