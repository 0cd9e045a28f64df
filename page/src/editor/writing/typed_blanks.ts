// Keeps a space or a line break that was just typed, if a change from elsewhere removes it.
//
// Formatters remove blanks at the end of a line, and so may a program that saves a text that it read earlier.
// The blanks come back with the next letter: at once, they would be removed again with each save.

import { EditorState, StateField, Transaction } from "@codemirror/state";

const MOST_BLANKS = 100;

function blanksBeforeCaret(state: EditorState): string {
  const { from } = state.selection.main;
  const before = state.sliceDoc(Math.max(0, from - MOST_BLANKS), from);
  return before.slice(before.trimEnd().length);
}

/** The blanks before the caret after the person's last input. Any other act of theirs forgets them. */
const typed = StateField.define({
  create: () => "",
  update(blanks, transaction) {
    if (transaction.isUserEvent("input")) {
      return blanksBeforeCaret(transaction.state);
    }
    const { selection, startState } = transaction;
    const isMoved =
      selection !== undefined && !selection.eq(startState.selection.map(transaction.changes));
    return isMoved || (transaction.docChanged && transaction.annotation(Transaction.userEvent))
      ? ""
      : blanks;
  },
});

const restoring = EditorState.transactionFilter.of((transaction) => {
  const { startState: state, newDoc, newSelection } = transaction;
  const blanks = state.field(typed);
  if (blanks === "" || !transaction.isUserEvent("input.type")) {
    return transaction;
  }
  const { from, empty } = state.selection.main;
  const left = blanksBeforeCaret(state);
  const isLetter = empty && /^\S/.test(newDoc.sliceString(from, newSelection.main.head));
  return isLetter && blanks !== left && blanks.startsWith(left)
    ? [transaction, { changes: { from, insert: blanks.slice(left.length) }, sequential: true }]
    : transaction;
});

export const typedBlanks = [typed, restoring];
