// What can be undone in one note. The text view and the mind map share it.
//
// It holds changes of the text and no Yjs document, so it outlives the connection to the daemon.

import type { ChangeDesc, ChangeSet, EditorSelection, Text } from "@codemirror/state";
import { differences } from "./differences.ts";

const MOST_STEPS = 500;

export interface Step {
  /** Takes the step back, once all later ones are taken back. Empty if nothing of it is left. */
  changes: ChangeSet;
  /** What to select then. */
  selection: EditorSelection | null;
}

export class UndoHistory {
  /** The newest step is the last. */
  readonly done: Step[] = [];
  readonly undone: Step[] = [];

  constructor(public text: Text) {}

  /** Notes an own edit. With `continues`, it becomes part of the last step. */
  record(changes: ChangeSet, selection: EditorSelection | null, continues = false): Step {
    const inverse = this.#apply(changes);
    const last = this.done.at(-1);
    this.undone.length = 0;
    if (continues && last !== undefined) {
      last.changes = inverse.compose(last.changes);
      return last;
    }
    const step = { changes: inverse, selection };
    this.done.push(step);
    this.done.splice(0, this.done.length - MOST_STEPS);
    return step;
  }

  /** Notes an own edit that belongs to a step of `done`, though later steps may follow that one. */
  amend(step: Step, changes: ChangeSet): void {
    let [text, other] = [this.text, changes];
    for (const later of this.done.slice(this.done.indexOf(step) + 1).toReversed()) {
      const below = other.map(later.changes, true);
      text = later.changes.apply(text);
      later.changes = later.changes.map(other);
      later.selection = later.selection?.map(below) ?? null;
      other = below;
    }
    step.changes = other.invert(text).compose(step.changes);
    this.text = changes.apply(this.text);
    rebase(this.undone, changes);
  }

  /** Notes somebody else's edit, which no step will take back. */
  follow(changes: ChangeSet): void {
    this.text = changes.apply(this.text);
    rebase(this.done, changes);
    rebase(this.undone, changes);
  }

  /** Notes what others have done while the note was closed. */
  catchUp(text: Text): void {
    if (!text.eq(this.text)) {
      this.follow(differences(this.text, text));
    }
  }

  /** Notes that a step was undone or redone, perhaps by other changes than its own. Returns its opposite. */
  revert(step: Step, changes = step.changes, selection: EditorSelection | null = null): Step {
    const [from, to] = this.done.includes(step)
      ? [this.done, this.undone]
      : [this.undone, this.done];
    const isExact = () =>
      changes === step.changes || changes.apply(this.text).eq(step.changes.apply(this.text));
    const index = from.indexOf(step);
    if (from.slice(index + 1).every((later) => later.changes.empty) && isExact()) {
      from.splice(index);
    } else {
      this.drop(step);
      rebase(from, changes);
    }
    const opposite = { changes: this.#apply(changes), selection };
    to.push(opposite);
    return opposite;
  }

  /** Forgets a step. What it has done stays. */
  drop(step: Step): void {
    const steps = this.done.includes(step) ? this.done : this.undone;
    const index = steps.indexOf(step);
    if (index >= 0) {
      steps.splice(index, 1);
      rebase(steps.slice(0, index), step.changes.invertedDesc);
    }
  }

  /** Returns the inverse. */
  #apply(changes: ChangeSet): ChangeSet {
    const inverse = changes.invert(this.text);
    this.text = changes.apply(this.text);
    return inverse;
  }
}

/** Makes steps fit a text that has changed. */
function rebase(steps: readonly Step[], changes: ChangeDesc): void {
  let other = changes;
  for (const step of steps.toReversed()) {
    const below = other.mapDesc(step.changes, true);
    step.changes = step.changes.map(other);
    step.selection = step.selection?.map(below) ?? null;
    other = below;
  }
}
