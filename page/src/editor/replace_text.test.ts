import assert from "node:assert/strict";
import { test } from "node:test";
import { Doc } from "yjs";
import { replaceText } from "./replace_text.ts";

test("a text takes any content, also when it is new", () => {
  const text = new Doc().getText();
  for (const content of ["oak", "old oak\n", "", "fir"]) {
    replaceText(text, content, null);
    assert.equal(text.toString(), content);
  }
});
