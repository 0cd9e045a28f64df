// What a place is called behind `#`.
//
// Browsers write all addresses into a file that is not encrypted, and names can say much. So an
// address has the hash of a thought's key, and for other names a token that only this tab knows.

import { blake2b } from "@noble/hashes/blake2.js";
import { bytesToHex } from "@noble/hashes/utils.js";

/** The screen, then its further names, such as the key of a thought. */
export type Place = readonly [screen: string, ...names: string[]];

/** The screen that finds a thought by the hash of its key. */
export const BY_HASH = "t";

/** The end of an address in a shared space. */
const IN_SPACE = /#?\?space=([^/?]+)$/;
const TOKEN = "~";
const TAB = Math.random().toString(36).slice(2, 6);
/** Screens whose further names are words of the program, or hashes. */
const PLAIN = new Set(["alive", "settings", "post", BY_HASH]);

/** Other screens that show one thought. Their names follow its hash. */
const VIEWS = new Set(["mind-map", "neighbourhood"]);

/** Where former addresses lead, which bookmarks may have. */
const MOVED = new Map<string, Place>([
  ["land", ["graph"]],
  ["devices", ["settings", "devices"]],
  ["notes", ["settings", "folders"]],
  ["spaces", ["settings", "sharing"]],
  ["alive/today", ["alive", "time"]],
  ["alive/trash", ["trash"]],
]);

const tokens = new Map<string, string>();
/** The name behind each token, and the key behind each hash. */
const meant = new Map<string, string>();

/** Returns the hash by which the daemon knows a key. It is the same on all devices. */
export function hashOf(key: string): string {
  return bytesToHex(blake2b(new TextEncoder().encode(key), { dkLen: 8 }));
}

/** Returns the address of a place, for links. */
export function addressTo(...[screen, ...names]: Place): string {
  const [key, ...others] = names;
  if ((screen === "thought" || VIEWS.has(screen)) && key !== undefined) {
    const hash = hashOf(key);
    meant.set(hash, key);
    return `#/${[BY_HASH, hash, ...(VIEWS.has(screen) ? [screen] : others.map(tokenOf))].join("/")}`;
  }
  return `#/${[screen, ...names.map(PLAIN.has(screen) ? encodeURIComponent : tokenOf)].join("/")}`;
}

/** Returns the address as the browser shows and keeps it. */
export function shownAddress(place: Place): string {
  return place[0] === "home" ? "" : addressTo(...place).replace(/\/~.*/, "");
}

/** Returns the place that a hash names. Without one it is the home screen. Scripts may write `#/thought/KEY`. */
export function placeOf(hash: string): Place {
  const [, screen = "", ...parts] = hash.startsWith("#/") ? withoutSpace(hash).split("/") : [];
  const names = parts.flatMap((part) => (isToken(part) ? (meant.get(part) ?? []) : decoded(part)));
  const key = screen === BY_HASH ? meant.get(names[0] ?? "") : undefined;
  return key === undefined ? currentPlace([screen || "home", ...names]) : placeOfThought(key, names.slice(1));
}

export function withSpace(hash: string, space: string | null): string {
  return space === null ? hash : `${hash || "#"}?space=${encodeURIComponent(space)}`;
}

export function withoutSpace(hash: string): string {
  return hash.replace(IN_SPACE, "");
}

/** Returns the shared space that an address names, or null. In a bookmark, it may stand before the `#`. */
export function spaceInAddress({ search, hash }: Pick<URL, "search" | "hash">): string | null {
  return IN_SPACE.exec(hash)?.[1] ?? new URLSearchParams(search).get("space");
}

/** Returns a place, or the one that has replaced it. */
export function currentPlace(place: Place): Place {
  return MOVED.get(place[0]) ?? MOVED.get(place.join("/")) ?? place;
}

/** Returns the place of a thought, given the names behind its hash. */
export function placeOfThought(key: string, names: readonly string[]): Place {
  const [view = ""] = names;
  return VIEWS.has(view) ? [view, key] : ["thought", key, ...names];
}

/** Returns a percent-encoded name as it is read. */
export function decoded(name: string): string {
  try {
    return decodeURIComponent(name);
  } catch {
    return name; // somebody typed a lonely `%`
  }
}

/** Returns the tokens in an address that another tab has made. */
export function unknownTokens(hash: string): string[] {
  return withoutSpace(hash).split("/").filter((part) => isToken(part) && !meant.has(part));
}

/** Returns those of some tokens that this tab knows, each with its name. */
export function meaningsOf(asked: readonly string[]): [token: string, name: string][] {
  return asked.flatMap((token) => (meant.has(token) ? [[token, meant.get(token) as string]] : []));
}

export function learnTokens(meanings: readonly [token: string, name: string][]): void {
  for (const [token, name] of meanings) {
    meant.set(token, name);
  }
}

function tokenOf(name: string): string {
  const token = tokens.get(name) ?? `${TOKEN}${TAB}${TOKEN}${tokens.size}`;
  tokens.set(name, token);
  meant.set(token, name);
  return token;
}

function isToken(part: string): boolean {
  return /^~\w*~\d+$/.test(part);
}
