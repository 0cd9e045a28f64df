import assert from "node:assert/strict";
import { test } from "node:test";
import { addressIn, partsOfAddress, partsOfName, storedName } from "./in_space.ts";

test("an address gives back its space, and no text in it is taken for one", () => {
  const addresses = ["/v1/events", "/v1/search?q=a+b%3F%26space%3Dx", "/v1/nodes/%3Fspace%3Dx"];
  for (const address of addresses) {
    for (const space of [null, "7f"]) {
      assert.deepEqual(partsOfAddress(addressIn(space, address)), [space, address]);
    }
  }
});

test("the same key has another name in each space", () => {
  assert.equal(storedName(null, "7f a"), "7f a");
  for (const space of [null, "7f"]) {
    assert.deepEqual(partsOfName(storedName(space, "7f a")), [space, "7f a"]);
  }
});
