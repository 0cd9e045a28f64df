import assert from "node:assert/strict";
import { test } from "node:test";
import { oneLine, shownText, withShownTexts } from "./published_text.ts";

const TURNED = "stop \u202eton";
const SHOWN = "stop \\u202eton";

test("direction controls are written out, and marks and joiners stay", () => {
  assert.equal(shownText("\u202aa\u2066b\u2069"), "\\u202aa\\u2066b\\u2069");
  assert.equal(shownText("שלום\u200f! می\u200cخواهم"), "שלום\u200f! می\u200cخواهم");
});

test("texts and names of circles are escaped at any depth, but keys are not", () => {
  const answer = (text: string) => ({
    name: text,
    items: [{ label: { text }, alias: text, node: TURNED, vote: null }],
  });
  for (const route of ["GET /v1/circles/{id}/report", "POST /v1/nodes/{key}/collective"]) {
    assert.deepEqual(withShownTexts(route, answer(TURNED)), answer(SHOWN));
  }
});

test("own thoughts stay as they were written", () => {
  assert.deepEqual(withShownTexts("GET /v1/nodes/{key}", { label: TURNED }), { label: TURNED });
  assert.deepEqual(
    withShownTexts("POST /v1/near", { own: [{ label: TURNED }], others: [{ text: TURNED }] }),
    {
      own: [{ label: TURNED }],
      others: [{ text: SHOWN }],
    },
  );
});

test("what is pasted becomes one line that may be published", () => {
  assert.equal(oneLine(" Ba\u0308nke\r\n\tim \u202ePark\u0085"), "B\u00e4nke im Park");
});
