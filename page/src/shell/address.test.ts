import assert from "node:assert/strict";
import { test } from "node:test";
import { addressTo, hashOf, placeOf, shownAddress, spaceInAddress, withSpace } from "./address.ts";

test("an address leads to the place that it was made for", () => {
  for (const key of ["mill", "a/b", "100 %", "ö #1", "%2F"]) {
    assert.deepEqual(placeOf(addressTo("thought", key)), ["thought", key]);
    assert.deepEqual(placeOf(addressTo("thought", key, `?${key}`)), ["thought", key, `?${key}`]);
    assert.deepEqual(placeOf(addressTo("circles", key)), ["circles", key]);
  }
});

test("an address says nothing of keys, words and circles", () => {
  for (const screen of ["thought", "say", "circles"]) {
    assert.doesNotMatch(addressTo(screen, "divorce", "lawyer"), /divorce|lawyer/);
  }
  assert.equal(shownAddress(["thought", "mill", "?rye"]), `#/t/${hashOf("mill")}`);
  assert.equal(shownAddress(["circles", "secret"]), "#/circles");
  assert.equal(shownAddress(["alive", "trash"]), "#/alive/trash");
});

test("what another tab made leads as far as it can", () => {
  assert.deepEqual(placeOf("#/t/0123456789abcdef/~0000~1"), ["t", "0123456789abcdef"]);
  assert.deepEqual(placeOf("#/thought/~draft"), ["thought", "~draft"]);
});

test("without a name one is on the land", () => {
  assert.deepEqual(placeOf(""), ["home"]);
  assert.deepEqual(placeOf("#/"), ["home"]);
  assert.deepEqual(placeOf("#open=CODE"), ["home"]);
});

test("an address with a broken escape leads somewhere", () => {
  assert.deepEqual(placeOf("#/thought/100%"), ["thought", "100%"]);
});

test("an address names its space at its end, and an old one before the hash", () => {
  const hash = withSpace(addressTo("thought", "roof", "?space=words"), "7f");
  assert.deepEqual(placeOf(hash), ["thought", "roof", "?space=words"]);
  assert.equal(spaceInAddress({ search: "", hash }), "7f");
  assert.equal(spaceInAddress({ search: "?space=7f", hash: "#/thought/roof" }), "7f");
  assert.equal(spaceInAddress({ search: "", hash: addressTo("thought", "roof", "?space=words") }), null);
  assert.deepEqual(placeOf(withSpace("", "7f")), ["home"]);
});
