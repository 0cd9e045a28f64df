// The syntax tree for those who cannot use a part of it. The editor parses only some way beyond the viewport.

import { DocInput, ensureSyntaxTree, syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";
import { EditorView, type ViewUpdate } from "@codemirror/view";
import { type ChangedRange, type PartialParse, type Tree, TreeFragment } from "@lezer/common";
import { busyWhile } from "../api/idle.ts";
import { parser } from "./markdown_language.ts";

const SLICE_MS = 10;

const listeners = new WeakMap<EditorView, Set<(update: ViewUpdate) => void>>();

/** An editor needs this for `followUpdates` and `followTree`. */
export const followers = EditorView.updateListener.of((update) => {
  for (const listener of listeners.get(update.view) ?? []) {
    listener(update);
  }
});

export function followUpdates(
  view: EditorView,
  listener: (update: ViewUpdate) => void,
  signal: AbortSignal,
): void {
  const all = listeners.get(view) ?? new Set();
  listeners.set(view, all.add(listener));
  signal.addEventListener("abort", () => all.delete(listener));
}

/** Returns a tree that covers the selection, however far the parser is behind. Commands read this one. */
export function treeAtSelection(state: EditorState): Tree {
  return treeUpTo(state, state.doc.lineAt(state.selection.main.to).to);
}

export function treeUpTo(state: EditorState, to: number): Tree {
  return ensureSyntaxTree(state, to, Number.MAX_SAFE_INTEGER) ?? syntaxTree(state);
}

/**
 * Calls `listener` with the tree of the whole text: soon, and again `pauseMs` after each last change.
 * It parses in slices, and apart from the editor, whose keys would get slower with a larger tree.
 */
export function followTree(
  view: EditorView,
  listener: (tree: Tree, state: EditorState) => void,
  { pauseMs, signal }: { pauseMs: number; signal: AbortSignal },
): void {
  let fragments: readonly TreeFragment[] = [];
  let parse: PartialParse | null = null;
  let timer = setTimeout(work);
  let hasTree = false;
  busyWhile(() => !hasTree && !signal.aborted);
  function work(): void {
    parse ??= parser.startParse(new DocInput(view.state.doc), fragments);
    const end = performance.now() + SLICE_MS;
    let tree = null;
    while (tree === null && performance.now() < end) {
      tree = parse.advance();
    }
    if (tree === null) {
      timer = setTimeout(work, SLICE_MS);
    } else {
      fragments = TreeFragment.addTree(tree);
      hasTree = true;
      listener(tree, view.state);
    }
  }
  const onUpdate = ({ docChanged, changes }: ViewUpdate) => {
    if (docChanged) {
      const ranges: ChangedRange[] = [];
      changes.iterChangedRanges((fromA, toA, fromB, toB) =>
        ranges.push({ fromA, toA, fromB, toB }),
      );
      fragments = TreeFragment.applyChanges(fragments, ranges);
      parse = null;
      clearTimeout(timer);
      timer = setTimeout(work, pauseMs);
    }
  };
  followUpdates(view, onUpdate, signal);
  signal.addEventListener("abort", () => clearTimeout(timer));
}
