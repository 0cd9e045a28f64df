// The editors that are open, for the menu of a note. This loads nothing of CodeMirror.

import { signal } from "@preact/signals";
import { isSameNode, type NodeRef } from "../api/space.ts";
import { activePane, paneOf } from "../shell/panes.ts";

export interface EditorCommands {
  note: NodeRef;
  element: HTMLElement;
  foldAll(): void;
  unfoldAll(): void;
  insertTable(): void;
  comment(): void;
  /** These two work on the comment at the caret. */
  reply(): void;
  resolve(): void;
  /** Writes at the caret, as one step of undo. */
  insert(text: string): void;
}

export const openEditors = signal<readonly EditorCommands[]>([]);

/** Returns the editor of a note; of two, that in the active pane. */
export function editorFor(note: NodeRef): EditorCommands | undefined {
  const all = openEditors.value.filter((each) => isSameNode(note, each.note));
  return all.find(({ element }) => paneOf(element) === activePane.peek()) ?? all[0];
}
