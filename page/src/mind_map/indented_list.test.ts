import assert from "node:assert/strict";
import { test } from "node:test";
import { readList } from "./indented_list.ts";

const read = (text: string) => readList(text).map(({ depth, label }) => `${depth} ${label}`);

test("a list gives the same branch however it was written", () => {
  const forms = {
    tabs: "Roof\n\tSlate\n\t\tPrice\n\tBeams\nWheel",
    "two spaces": "- Roof\n  - Slate\n    - Price\n  - Beams\n- Wheel\n",
    "numbers, and three spaces": "1. Roof\n   1) Slate\n      * Price\n   2) Beams\n2. Wheel",
    "Windows, with a byte order mark": "\ufeffRoof\r\n\tSlate\r\n\t\tPrice\r\n\tBeams\r\nWheel\r\n",
    "old Mac": "Roof\r\tSlate\r\t\tPrice\r\tBeams\rWheel",
    "all indented, with empty lines":
      "    Roof\n\n      Slate\n \n        Price\n      Beams\n    Wheel",
    "tabs mixed with spaces": "Roof\n\tSlate\n\t  Price\n    Beams\nWheel",
    "no-break spaces":
      "• Roof\n\u00a0\u00a0◦ Slate\n\u00a0\u00a0\u00a0\u00a0▪ Price\n\u00a0\u00a0◦ Beams\n• Wheel",
    headings: "# Roof\n## Slate\n- Price\n\n## Beams\n---\n# Wheel",
    "uneven steps": "Roof\n        Slate\n          Price\n   Beams\nWheel",
  };
  for (const [name, text] of Object.entries(forms)) {
    assert.deepEqual(read(text), ["0 Roof", "1 Slate", "2 Price", "1 Beams", "0 Wheel"], name);
  }
});

test("what only looks like a marker stays in the label", () => {
  const labels = ["-5 degrees", "#house", "3.5 metres", "*very* old", "o tempora", "<b>x</b>"];
  assert.deepEqual(
    read(labels.join("\n")),
    labels.map((label) => `0 ${label}`),
  );
  assert.deepEqual(read("- - twice\n- 1. first\n- # no heading"), [
    "0 - twice",
    "0 1. first",
    "0 # no heading",
  ]);
});
