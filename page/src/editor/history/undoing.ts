// Undo and redo in the text view.

import { isolateHistory } from "@codemirror/commands";
import { Annotation, type Extension, Prec, type Transaction } from "@codemirror/state";
import { type Command, EditorView, keymap, ViewPlugin } from "@codemirror/view";
import { ySyncAnnotation } from "y-codemirror.next";
import { undoInNote } from "../../shell/undo.ts";
import { takeFocus } from "../preview/state.ts";
import type { Step, UndoHistory } from "./undo_history.ts";

/** Edits that follow each other within this time are one step. */
const PAUSE_MS = 500;

const reverts = Annotation.define<Step>();

/** Makes an edit a part of the step of an earlier transaction. */
export const amends = Annotation.define<Transaction>();

/** For a whole note, Ctrl+Z also works while the focus is beside the text. */
export function undoing(history: UndoHistory, isWholeNote: boolean): Extension {
  const recorded = new WeakMap<Transaction, Step>();
  let lastEdit = Number.NEGATIVE_INFINITY;
  const note = (transaction: Transaction) => {
    const { changes, startState } = transaction;
    const step = transaction.annotation(reverts);
    const earlier = transaction.annotation(amends);
    const amended = earlier && recorded.get(earlier);
    if (step !== undefined) {
      history.revert(step, changes, startState.selection);
      lastEdit = Number.NEGATIVE_INFINITY;
    } else if (amended && history.done.includes(amended)) {
      history.amend(amended, changes);
    } else if (transaction.annotation(ySyncAnnotation)) {
      history.follow(changes);
    } else {
      const isAlone = transaction.annotation(isolateHistory) !== undefined;
      const continues = !isAlone && performance.now() - lastEdit < PAUSE_MS;
      recorded.set(transaction, history.record(changes, startState.selection, continues));
      lastEdit = isAlone ? Number.NEGATIVE_INFINITY : performance.now();
    }
  };
  const revertLast =
    (steps: Step[]): Command =>
    (view) => {
      while (steps.at(-1)?.changes.empty) {
        steps.pop();
      }
      const step = view.state.readOnly ? undefined : steps.at(-1);
      if (step !== undefined) {
        const { changes } = step;
        let anchor = 0;
        changes.iterChangedRanges((_from, _to, _start, end) => {
          anchor = end;
        });
        const selection = step.selection ?? { anchor };
        view.dispatch({ changes, selection, scrollIntoView: true, annotations: reverts.of(step) });
        takeFocus(view, false);
      }
      return step !== undefined;
    };
  const [undo, redo] = [revertLast(history.done), revertLast(history.undone)];
  const always = (command: Command) => (view: EditorView) => command(view) || true;
  return [
    ViewPlugin.define((view) => {
      const outside = () =>
        isWholeNote &&
        (view.root as ShadowRoot).host.closest(".sheet:focus-within") !== null &&
        undo(view);
      undoInNote.add(outside);
      return {
        update: ({ transactions }) => transactions.filter((each) => each.docChanged).forEach(note),
        destroy: () => undoInNote.delete(outside),
      };
    }),
    Prec.high([
      keymap.of([
        { key: "Mod-z", run: always(undo) },
        { key: "Mod-y", mac: "Mod-Shift-z", run: always(redo) },
        { key: "Mod-Shift-z", run: always(redo) },
      ]),
      EditorView.domEventHandlers({
        beforeinput: ({ inputType }, view) =>
          inputType.startsWith("history") &&
          always(inputType === "historyUndo" ? undo : redo)(view),
      }),
    ]),
  ];
}
