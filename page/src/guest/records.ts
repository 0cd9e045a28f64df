// Encodes and signs what a guest sends: docs/protocol/vote.md and guests.md. Bytes are hex.
//
// A relay in a hall is often reached by plain HTTP, where browsers offer no `crypto.subtle`.

import { getPublicKey, hashes, sign } from "@noble/ed25519";
import { sha256, sha512 } from "@noble/hashes/sha2.js";
import { bytesToHex, hexToBytes, randomBytes, utf8ToBytes } from "@noble/hashes/utils.js";
import type { Stance } from "../api/schema.ts";

hashes.sha512 = sha512 as NonNullable<typeof hashes.sha512>;

export interface GuestVote {
  /** The id of the text. */
  id: string;
  /** Null withdraws the vote. */
  stance: Stance | null;
  sequence: number;
}

const CHOICES = { affirm: "01", dissent: "02", pass: "00" };
const ARRAY_OF_SEVEN = "97";
const VERSION = "01";
const BYTES_32 = "c420";

export function newSecret(): string {
  return bytesToHex(randomBytes(32));
}

export function publicKeyOf(secret: string): string {
  return bytesToHex(getPublicKey(hexToBytes(secret)));
}

/** Returns each vote's record, followed by its signature. */
export function signedVotes(secret: string, round: string, votes: readonly GuestVote[]): string[] {
  const author = publicKeyOf(secret);
  return votes.map(({ id, stance, sequence }) => {
    const marker = `fractality/1 ${stance === "pass" ? "pass" : "vote"} on a contribution`;
    const record = [
      ARRAY_OF_SEVEN,
      VERSION,
      BYTES_32 + round,
      BYTES_32 + author,
      BYTES_32 + id,
      packedInteger(sequence),
      stance === null ? "00" : CHOICES[stance],
      BYTES_32 + bytesToHex(sha256(utf8ToBytes(marker))),
    ].join("");
    return record + signature(secret, "vote", record);
  });
}

export function proposalSignature(secret: string, round: string, text: string): string {
  return signature(secret, "guest proposal", round + hexOf(text));
}

function signature(secret: string, domain: string, content: string): string {
  const signed = hexOf(`fractality/1 ${domain}\0`) + content;
  return bytesToHex(sign(hexToBytes(signed), hexToBytes(secret)));
}

function hexOf(text: string): string {
  return bytesToHex(utf8ToBytes(text));
}

/** Returns the shortest MessagePack of a number. A phone's clock can be in 1970. */
function packedInteger(value: number): string {
  const digits = (bytes: number) => value.toString(16).padStart(2 * bytes, "0");
  if (value < 0x80) {
    return digits(1);
  }
  const size = [1, 2, 4, 8].findIndex((bytes) => value < 256 ** bytes);
  return (0xcc + size).toString(16) + digits(2 ** size);
}
