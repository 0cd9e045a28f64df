// The actions that change a mind map, with the keys of XMind and Freeplane.

import { useLayoutEffect, useRef } from "preact/hooks";
import { canEdit } from "../api/spaces.ts";
import { attempt, tell } from "../shell/notice.tsx";
import { texts } from "../texts/texts.ts";
import type { Action } from "./actions.ts";
import { filesIn } from "./clipboard.ts";
import type { Editing } from "./editing.ts";
import { moveBy, type Step } from "./edits.ts";
import { words } from "./texts.ts";
import type { View } from "./view.ts";
import { hasTreeFocus } from "./viewer.tsx";

export function editActions(editing: Editing, { tree, selected, branches, layout }: View) {
  const { key } = selected;
  const isRoot = branches[0] === tree.root;
  // On the left of the root, the way out leads to the right.
  const isLeft = layout?.topics.get(key)?.side === "left";
  const [inward, outward] = isLeft ? ["ArrowLeft", "ArrowRight"] : ["ArrowRight", "ArrowLeft"];
  const move = (step: Step, arrow: string): Action => {
    const edit = moveBy(tree, branches.at(step === "down" ? -1 : 0) as string, step);
    const keys = [`Ctrl+${arrow}`, `Alt+${arrow}`];
    return {
      name: words.moves[step],
      keys,
      isDisabled: !edit,
      run: () => edit?.op === "move" && editing.moveTo(branches, edit),
    };
  };
  const add = (where: "child" | "before" | "after", ...keys: string[]): Action => ({
    name: words.add[where],
    keys,
    run: () => editing.add(where, key),
  });
  const copy = (isCut: boolean) => () =>
    // A cut works without the clipboard, too.
    navigator.clipboard
      .writeText(editing.copy(branches, isCut))
      .catch(() => isCut || tell(words.noClipboard));
  const paste = () => {
    const cut = editing.cut.peek();
    const reading = cut === null ? navigator.clipboard.readText() : Promise.resolve(cut.text);
    return reading.then(
      (text) => editing.paste(text, key),
      () => tell(words.noClipboard),
    );
  };
  return {
    child: add("child", "Tab", "Insert"),
    sibling: add("after", "Enter"),
    before: add("before", "Shift+Enter"),
    rename: { name: words.rename, keys: ["F2"], run: () => editing.rename(selected) },
    moves: [
      move("up", "ArrowUp"),
      move("down", "ArrowDown"),
      move("in", inward),
      move("out", outward),
    ],
    clipboard: [
      { name: words.cut, keys: ["Ctrl+X"], isNative: true, isDisabled: isRoot, run: copy(true) },
      { name: words.copy, keys: ["Ctrl+C"], isNative: true, run: copy(false) },
      { name: words.paste, keys: ["Ctrl+V"], isNative: true, run: paste },
    ],
    delete: {
      name: selected.isNote && !isRoot ? words.detach : words.delete,
      keys: ["Delete", "Backspace"],
      isDisabled: isRoot,
      run: () => editing.delete(branches),
    },
    link: {
      name: words.drawLink,
      keys: ["Alt+L"],
      run: () => {
        editing.linkStart.value = key;
      },
    },
    undo: { name: words.undo, keys: ["Ctrl+Z"], run: () => editing.undo() },
    redo: {
      name: words.redo,
      keys: ["Ctrl+Y", "Ctrl+Shift+Z"],
      isDisabled: editing.map.undone.value.length === 0,
      run: () => editing.redo(),
    },
  } satisfies Record<string, Action | Action[]>;
}

/** The actions while a cross link is being drawn. */
export function linkActions(editing: Editing, { selected }: View): Action[] {
  return [
    { name: words.endLink, keys: ["Enter"], run: () => editing.endLink(selected.key) },
    { name: texts.common.cancel, keys: ["Escape"], run: () => editing.endLink(null) },
  ];
}

/** A letter replaces the label. Not that of a note: a stray key must not rename a file. */
export function typeOver(editing: Editing, { selected }: View, event: KeyboardEvent): void {
  const { key, ctrlKey, metaKey, altKey } = event;
  const isShortcut = (ctrlKey || metaKey || altKey) && !event.getModifierState("AltGraph");
  if (key === "Escape" && editing.cut.peek() !== null) {
    event.preventDefault();
    editing.cut.value = null;
  } else if (isShortcut || selected.isNote || key === "/" || key === "?") {
    return;
  } else if (key === "Dead" || key === "Process") {
    editing.rename(selected, ""); // the field gets what is composed
  } else if (/^\S$/u.test(key)) {
    event.preventDefault();
    editing.rename(selected, key);
  }
}

/** Lets the browser's own cut, copy and paste act on the selected branch. */
export function useClipboard(editing: Editing, view: View): void {
  const latest = useRef(view);
  latest.current = view;
  useLayoutEffect(() => {
    const onEvent = (event: ClipboardEvent) => {
      const mayEdit = canEdit(view.space);
      if (!hasTreeFocus() || (!mayEdit && event.type !== "copy")) {
        return;
      }
      event.preventDefault();
      const { selected, branches } = latest.current;
      if (event.type === "paste") {
        const text = event.clipboardData?.getData("text/plain") ?? "";
        // A file manager gives the names of files along with them. Notes store the files.
        if (!editing.map.takesFiles || filesIn(event).length === 0) {
          void attempt(() => editing.paste(text, selected.key));
        }
      } else {
        event.clipboardData?.setData("text/plain", editing.copy(branches, event.type === "cut"));
      }
    };
    // Without a selected text, Safari offers these commands only if it is asked to.
    const allow = (event: Event) => hasTreeFocus() && event.preventDefault();
    const ending = new AbortController();
    const { signal } = ending;
    for (const type of ["cut", "copy", "paste"] as const) {
      document.addEventListener(type, onEvent, { signal });
      document.addEventListener(`before${type}`, allow, { signal });
    }
    return () => ending.abort();
  }, [editing]);
}
