// What a heading or a list item hides when it is folded, and how edits treat hidden text.

import { DocInput, foldEffect, foldedRanges, unfoldEffect } from "@codemirror/language";
import { EditorState, type StateCommand, type Text, type Transaction } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";
import { blockParser } from "../markdown_language.ts";
import type { Span } from "../places.ts";

/** `from` and `to` hold what is hidden; `start` is that of the first line, which stays. */
export interface Section extends Span {
  start: number;
}

export const HOLDS_SECTIONS = /^(?:Document|Blockquote|BulletList|OrderedList|ListItem)$/;
const MARKS = /^[\s>]*(?:#+|[-*+]|\d+[.)])? ?/;

function levelOf({ name }: SyntaxNode): number {
  return Number(/Heading(\d)$/.exec(name)?.[1] ?? Number.POSITIVE_INFINITY);
}

/** Returns the first block that a node would hide; null if it does not fold. */
export function firstHidden(node: SyntaxNode, doc: Text): SyntaxNode | null {
  if (node.name !== "ListItem") {
    const next = levelOf(node) <= 6 && node.parent?.name === "Document" ? node.nextSibling : null;
    return next !== null && levelOf(next) > levelOf(node) ? next : null;
  }
  let shown = doc.lineAt(node.from).to;
  for (let child = node.firstChild; child !== null; child = child.nextSibling) {
    if (child.from <= shown) {
      shown = doc.lineAt(child.to).to;
    } else if (child.name !== "QuoteMark") {
      return child;
    }
  }
  return null;
}

function sectionOf(node: SyntaxNode, doc: Text): Section | null {
  const first = firstHidden(node, doc);
  if (first === null) {
    return null;
  }
  let [shown, last] = [first.prevSibling, node];
  while (shown?.name === "QuoteMark") {
    shown = shown.prevSibling;
  }
  if (node.name !== "ListItem") {
    for (let next: SyntaxNode | null = first; next && levelOf(next) > levelOf(node);) {
      [last, next] = [next, next.nextSibling];
    }
  }
  const end = doc.lineAt(last.to);
  return {
    start: doc.lineAt(node.from).from,
    from: doc.lineAt((shown ?? node).to).to,
    to: end.to - Number(end.text.endsWith("\r")),
  };
}

/** Returns all sections, outer ones first. It parses by itself: the editor's tree may end early. */
export function sectionsIn(doc: Text): Section[] {
  const sections: Section[] = [];
  blockParser.parse(new DocInput(doc)).iterate({
    enter({ node, name }) {
      const section = sectionOf(node, doc);
      if (section !== null) {
        sections.push(section);
      }
      return HOLDS_SECTIONS.test(name);
    },
  });
  return sections;
}

/** Returns the folds that touch a span. */
export function foldsAt(state: EditorState, from: number, to = from): Span[] {
  const folds: Span[] = [];
  foldedRanges(state).between(from, to, (start, end) => void folds.push({ from: start, to: end }));
  return folds;
}

/** Folds sections. A caret in one of them moves to the line that stays. */
export function fold(sections: readonly Section[]): StateCommand {
  return ({ state, dispatch }) => {
    const { anchor, head } = state.selection.main;
    const around = sections.find(({ from, to }) =>
      [anchor, head].some((at) => from < at && at <= to),
    );
    const effects = sections.map(({ from, to }) => foldEffect.of({ from, to }));
    dispatch(state.update({ effects, ...(around && { selection: { anchor: around.from } }) }));
    return sections.length > 0;
  };
}

/** Unfolds the line at a position, or else folds the innermost section around it. */
export function toggleFoldAt(at: number, canFold = (_: Section) => true): StateCommand {
  return (target) => {
    const { state, dispatch } = target;
    const around = sectionsIn(state.doc).filter(({ start, to }) => start <= at && at <= to);
    const section = around.findLast(canFold);
    const { to: lineEnd } = state.doc.lineAt(at);
    const folds = foldsAt(state, at, Math.max(lineEnd, section?.from ?? 0));
    if (folds.length === 0) {
      return section !== undefined && fold([section])(target);
    }
    const outermost = folds.reduce((a, b) => (b.from < a.from ? b : a));
    dispatch(state.update({ effects: unfoldEffect.of(outermost) }));
    return true;
  };
}

function isOwnEdit(transaction: Transaction): boolean {
  return ["input", "delete", "move"].some((kind) => transaction.isUserEvent(kind));
}

/** A key that would delete hidden text shows it instead. What is cut or dragged is not lost. */
const keepHiddenText = EditorState.transactionFilter.of((transaction) => {
  const { startState: state, changes } = transaction;
  const isDelete = transaction.isUserEvent("delete") && !transaction.isUserEvent("delete.cut");
  const isTyped = transaction.isUserEvent("input") && !transaction.isUserEvent("input.replace");
  const endangered: Span[] = [];
  if (isDelete || isTyped) {
    changes.iterChangedRanges((from, to) => {
      for (const each of foldsAt(state, from, to)) {
        const lost = state.sliceDoc(Math.max(from, each.from), Math.min(to, each.to));
        if (isDelete ? lost !== "" : lost.trim() !== "") {
          endangered.push(each);
        }
      }
    });
  }
  return endangered.length === 0
    ? transaction
    : { effects: endangered.map((each) => unfoldEffect.of(each)) };
});

/** Opens a fold if one writes or selects in it, or if its first line stops being what it was. */
const openTouched = EditorState.transactionExtender.of((transaction) => {
  const { startState: state, changes, selection } = transaction;
  if (foldedRanges(state).size === 0) {
    return null;
  }
  const touched: Span[] = [];
  const isOwn = isOwnEdit(transaction) && !transaction.isUserEvent("input.indent");
  changes.iterChanges((from, to, _start, _end, inserted) => {
    const line = state.doc.lineAt(to);
    const marksEnd = line.from + (MARKS.exec(line.text)?.[0].length ?? 0);
    const isAbove =
      to === line.from && (inserted.length === 0 || inserted.line(inserted.lines).length === 0);
    const breaksLine =
      inserted.lines > 1 || (from < marksEnd && !transaction.isUserEvent("input.indent"));
    for (const each of foldsAt(state, from, line.to)) {
      const isInside = to > each.from;
      if (isInside ? isOwn || from <= each.from : breaksLine && !isAbove) {
        touched.push(each);
      }
    }
  });
  const opened = touched.map(({ from, to }) => ({
    from: changes.mapPos(from, 1),
    to: changes.mapPos(to, -1),
  }));
  if (selection !== undefined && changes.empty) {
    // CodeMirror looks only at the head, which is outside if a match ends with the fold.
    const { anchor } = selection.main;
    opened.push(...foldsAt(state, anchor).filter(({ from, to }) => from < anchor && anchor < to));
  }
  return { effects: opened.map((each) => unfoldEffect.of(each)) };
});

export const foldGuards = [keepHiddenText, openTouched];
