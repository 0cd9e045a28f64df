import assert from "node:assert/strict";
import { test } from "node:test";
import type { Space } from "../api/spaces.ts";
import { readersOf } from "./space_names.ts";

function withOthers(...names: string[]): Space {
  const others = names.map((name) => ({ name, is_me: false }));
  return { members: [{ name: "Ada", is_me: true }, ...others] } as Space;
}

test("every other member is named or counted", () => {
  assert.equal(readersOf(withOthers()), "Only you can read this");
  assert.equal(readersOf(withOthers("Ben")), "You and Ben can read this");
  assert.match(readersOf(withOthers("Ben", "Cleo"), 1), /^You, Ben,? and Cleo can/);
  assert.match(readersOf(withOthers("Ben", "Cleo", "Dan"), 1), /^You, Ben,? and 2 others can/);
});
