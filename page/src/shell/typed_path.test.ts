import assert from "node:assert/strict";
import { test } from "node:test";
import { typedPath } from "./typed_path.ts";

test("a path loses only the quotation marks around it", () => {
  assert.equal(typedPath(' "C:\\My notes" '), "C:\\My notes");
  assert.equal(typedPath("/home/Ada's 'notes'"), "/home/Ada's 'notes'");
});
