import assert from "node:assert/strict";
import { test } from "node:test";
import { EditorState, type TransactionSpec } from "@codemirror/state";
import { typedBlanks } from "./typed_blanks.ts";

/** Returns the text after the steps; a string is typed. */
function after(...steps: (string | TransactionSpec)[]): string {
  let state = EditorState.create({ doc: "and", selection: { anchor: 3 }, extensions: typedBlanks });
  for (const step of steps) {
    const typing = (text: string) => ({ ...state.replaceSelection(text), userEvent: "input.type" });
    state = state.update(typeof step === "string" ? typing(step) : step).state;
  }
  return state.doc.toString();
}

const REMOVAL = { changes: { from: 3, to: 4 } };

test("a blank that a change from elsewhere removed comes back with the next letter", () => {
  assert.equal(after(" ", REMOVAL), "and");
  assert.equal(after(" ", REMOVAL, "s", "o"), "and so");
  assert.equal(after("\n", "\n", REMOVAL, "s"), "and\n\ns");
});

test("it stays away if the person deletes it, types another or moves the caret", () => {
  assert.equal(after(" ", { ...REMOVAL, userEvent: "delete.backward" }, "s"), "ands");
  assert.equal(after(" ", REMOVAL, " ", "s"), "and s");
  assert.equal(after(" ", REMOVAL, { selection: { anchor: 1 } }, "s"), "asnd");
});
