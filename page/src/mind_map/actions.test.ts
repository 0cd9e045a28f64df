import assert from "node:assert/strict";
import { test } from "node:test";
import { chordOf } from "./actions.ts";

test("shortcuts are the same on all systems and keyboard layouts", () => {
  const cases = [
    ["Ctrl+Z", { key: "z", code: "KeyZ", metaKey: true }], // Mac
    ["Ctrl+Z", { key: "z", code: "KeyY", ctrlKey: true }], // German
    ["Ctrl+Z", { key: "я", code: "KeyZ", ctrlKey: true }], // Russian
    ["Ctrl+Shift+Z", { key: "Z", code: "KeyZ", ctrlKey: true, shiftKey: true }],
    ["Alt+1", { key: "¡", code: "Digit1", altKey: true }], // Mac
    ["Alt+1", { key: "&", code: "Digit1", altKey: true }], // French
    ["Ctrl++", { key: "+", code: "Equal", ctrlKey: true, shiftKey: true }],
    ["Shift+Enter", { key: "Enter", code: "Enter", shiftKey: true }],
    ["Space", { key: " ", code: "Space" }],
  ] as const;
  for (const [chord, event] of cases) {
    assert.equal(chordOf(event as KeyboardEvent), chord);
  }
});
