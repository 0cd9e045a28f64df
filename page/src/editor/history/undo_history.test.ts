import assert from "node:assert/strict";
import { test } from "node:test";
import { ChangeSet, Text } from "@codemirror/state";
import { differences } from "./differences.ts";
import { type Step, UndoHistory } from "./undo_history.ts";

const docOf = (text: string) => Text.of(text.split("\n"));

function change({ text }: UndoHistory, from: number, to: number, insert: string): ChangeSet {
  return ChangeSet.of({ from, to, insert }, text.length, "\n");
}

function revertAll(history: UndoHistory, steps: Step[]): string {
  while (steps.length > 0) {
    history.revert(steps.at(-1) as Step);
  }
  return history.text.toString();
}

/** Returns seeded whole numbers below a limit. */
function numbers(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (state * 48271) % 2147483647;
    return state % below;
  };
}

test("an amendment is undone with its step, after the later ones", () => {
  const history = new UndoHistory(docOf("a old z"));
  const step = history.record(change(history, 2, 5, "103"), null);
  history.record(change(history, 5, 5, "!"), null);
  history.follow(change(history, 0, 0, ">"));
  history.record(change(history, 3, 3, "("), null);
  history.amend(step, change(history, 4, 7, "10^3"));
  for (const text of [">a (10^3! z", ">a 10^3! z", ">a 10^3 z"]) {
    assert.equal(history.text.toString(), text);
    history.revert(history.done.at(-1) as Step);
  }
  assert.equal(history.text.toString(), ">a old z");
  assert.equal(revertAll(history, history.undone), ">a (10^3! z");
});

test("undo takes back all own edits and none of the others'", () => {
  for (let seed = 1; seed <= 200; seed++) {
    const random = numbers(seed);
    const history = new UndoHistory(docOf("....\n...."));
    let theirs = 0;
    for (let step = 0; step < 30; step++) {
      const at = random(history.text.length + 1);
      if (random(3) === 0) {
        history.follow(change(history, at, at, "T"));
        theirs += 1;
      } else {
        const to = Math.min(at + random(3), history.text.length);
        history.record(change(history, at, to, "m".repeat(random(3))), null, random(2) === 0);
      }
    }
    const last = history.text.toString();
    const first = revertAll(history, history.done);
    assert.equal(first.replaceAll("T", ""), "....\n....");
    assert.equal(first.split("T").length - 1, theirs);
    assert.equal(revertAll(history, history.undone), last);
  }
});

test("what others wrote while the note was closed stays", () => {
  const history = new UndoHistory(docOf("one\r\ntwo\r\nthree"));
  history.record(change(history, 8, 8, " and mine"), null);
  history.catchUp(docOf("zero\r\none\r\ntheir two and mine\r\nthree, four"));
  assert.equal(revertAll(history, history.done), "zero\r\none\r\ntheir two\r\nthree, four");
});

test("earlier steps can be undone after a later one was dropped", () => {
  const history = new UndoHistory(docOf("b"));
  history.record(change(history, 1, 1, "c"), null);
  history.drop(history.record(change(history, 0, 0, "a"), null));
  assert.equal(revertAll(history, history.done), "ab");
});

test("the differences of two texts make one of the other", () => {
  const parts = ["a", "bc", " ", "\n", "\r\n", "😀", "😁", "é", "long line\n"];
  for (let seed = 1; seed <= 2000; seed++) {
    const random = numbers(seed);
    const text = () =>
      docOf(Array.from({ length: random(20) }, () => parts[random(parts.length)]).join(""));
    const [before, after] = [text(), text()];
    assert.equal(differences(before, after).apply(before).toString(), after.toString());
  }
});
