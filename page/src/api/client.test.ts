import assert from "node:assert/strict";
import { test } from "node:test";
import { addressOf } from "./client.ts";

test("names and questions are encoded, and what is not given is left out", () => {
  assert.equal(addressOf("/v1/nodes/{key}/body", { key: "a/b ?" }, {}, null), "/v1/nodes/a%2Fb%20%3F/body");
  assert.equal(
    addressOf("/v1/search", {}, { q: "a&b", limit: 3, type: null, network: undefined }, null),
    "/v1/search?q=a%26b&limit=3",
  );
});

test("an address names its space, unless that is the personal one", () => {
  assert.equal(addressOf("/v1/search", {}, { q: "a" }, "7f"), "/v1/search?q=a&space=7f");
  assert.equal(addressOf("/v1/search", {}, { q: "a" }, null), "/v1/search?q=a");
});
