import assert from "node:assert/strict";
import { test } from "node:test";
import { newThought } from "./new_thought.ts";

test("the first line is the title, and the rest is the text", () => {
  assert.deepEqual(newThought(" Bank meeting \n"), { text: "Bank meeting", body: "" });
  assert.deepEqual(newThought("Bank meeting\n- the rate\n\n- the deed"), {
    text: "Bank meeting",
    body: "- the rate\n\n- the deed",
  });
  assert.deepEqual(newThought("\r\n# Bank meeting \r\n \r\n    code\r\nend"), {
    text: "Bank meeting",
    body: "    code\nend",
  });
  assert.deepEqual(newThought("#bank\nthe rate"), { text: "#bank", body: "the rate" });
});

test("a line that is too long for a title loses nothing", () => {
  const typed = `${"🌾".repeat(1025)}\nrye`;
  assert.deepEqual(newThought(typed), { text: `${"🌾".repeat(120)}…`, body: typed });
});
