// Changes several thoughts at once. One undo takes all of it back.

import { Problem, ask } from "../api/client.ts";
import type { SpaceId } from "../api/space.ts";
import { tellUndoable } from "../shell/undo.ts";
import { loadMessages, problemText } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";

/** A line of `POST /v1/batch`. */
export type Command = { op: string } & Record<string, unknown>;

/** The type of the links from a thought to those below it. */
const BELOW = "child";
const TAGGED = "tagged";
const MOST = 1000;
const AT_ONCE = 50; // a browser refuses requests if thousands of them wait

/** Carries out commands, and returns a line for each that was refused, and a last one. */
export async function sendBatch(space: SpaceId, commands: readonly Command[]): Promise<string> {
  const lines = commands.map((command) => `${JSON.stringify(command)}\n`);
  const body = new Blob(lines, { type: "application/x-ndjson" });
  return (await ask("POST /v1/batch", { space, body })).text();
}

/** Carries out commands, then says what was done, with a button that undoes exactly this. */
export async function carryOut(space: SpaceId, commands: readonly Command[], done: string): Promise<void> {
  const answer = await sendBatch(space, commands);
  await loadMessages();
  const refusal = refusalIn(answer);
  if (refusal !== null && refusal.applied === 0) {
    throw new Problem(refusal.detail, 409);
  }
  await tellUndoable(space, refusal === null ? done : texts.several.onlyPart(refusal.detail));
}

/** Returns why the first command was refused that was, and how many were applied; or null. */
export function refusalIn(answer: string): { detail: string; applied: number } | null {
  const lines = answer.trim().split("\n").map((line) => JSON.parse(line));
  const { done, applied, failed } = lines.at(-1);
  if (done === undefined) {
    throw new Problem(texts.several.interrupted, 503);
  }
  return failed === 0 ? null : { detail: problemText(lines[0].problem), applied };
}

/** Returns a tag without its sign, as its key has it. */
export function tagCalled(text: string): string {
  const name = text.trim().replace(/^#+/, "").replace(/^\/+|\/+$/g, "");
  return name.normalize("NFC").toLowerCase();
}

/** Returns the commands that tag thoughts, or null if a text is no tag. */
export function tagging(keys: readonly string[], text: string): Command[] | null {
  const tag = tagCalled(text);
  if (/^\d*$|[\s!-,.:-@[-^`{-~]/.test(tag)) {
    return null;
  }
  const parts = tag.split("/");
  // `boat/sail` is part of `boat`, so it is tagged with it.
  const names = parts.map((_, at) => parts.slice(0, at + 1).join("/"));
  const to = `tag:${tag}`;
  return [
    ...names.map((name) => ({ op: "add_node", key: `tag:${name}`, label: `#${name}`, type: "tag" })),
    ...names.slice(1).map((name, at) => ({ op: "put_edge", from: `tag:${name}`, to: `tag:${names[at]}`, type: TAGGED })),
    ...keys.map((from) => ({ op: "put_edge", from, to, type: TAGGED })),
  ];
}

/** Returns the commands that put thoughts below another one and take them from where they were. */
export async function moving(space: SpaceId, keys: readonly string[], parent: string): Promise<Command[]> {
  const above = await allAbove(space, parent);
  if (keys.some((key) => above.has(key))) {
    throw new Problem(texts.several.isBelow, 409);
  }
  const links = [];
  for (let at = 0; at < keys.length; at += AT_ONCE) {
    links.push(...(await Promise.all(keys.slice(at, at + AT_ONCE).map((key) => linksFromParents(space, key)))));
  }
  return [
    ...keys.map((to) => ({ op: "put_edge", from: parent, to, type: BELOW })),
    ...links.flat().flatMap(({ id, from }) => (from === parent ? [] : [{ op: "delete_edge", id }])),
  ];
}

/** Returns a thought and all that it is below. */
async function allAbove(space: SpaceId, key: string): Promise<Set<string>> {
  const found = new Set([key]);
  for (const each of found) {
    const links = await linksFromParents(space, each);
    links.forEach(({ from }) => found.add(from)); // a set goes on with what is added to it
  }
  return found;
}

async function linksFromParents(space: SpaceId, to: string) {
  return (await ask("GET /v1/edges", { space, query: { to, type: BELOW, limit: MOST } })).items;
}
