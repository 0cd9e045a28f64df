import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { type GuestVote, proposalSignature, publicKeyOf, signedVotes } from "./records.ts";

// tests/page/test_guest_records.py checks that Python makes the same bytes.
const golden = JSON.parse(readFileSync("../tests/vectors/guest_page.json", "utf8"));

test("votes are encoded and signed as Python does it", () => {
  const votes: (GuestVote & { item: string })[] = golden.votes;
  assert.equal(publicKeyOf(golden.secret), golden.guest);
  assert.deepEqual(
    signedVotes(golden.secret, golden.round, votes),
    votes.map(({ item }) => item),
  );
});

test("a proposal is signed as Python does it", () => {
  const { text, signature } = golden.proposal;
  assert.equal(proposalSignature(golden.secret, golden.round, text), signature);
});
