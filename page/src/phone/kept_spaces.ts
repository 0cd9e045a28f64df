// Keeps the list of spaces, and drops what the phone may no longer keep of them.

import type { NodeDocument, SpaceList } from "../api/schema.ts";
import { spaceId } from "../api/space.ts";
import { idOf } from "../spaces/current.ts";
import { partsOfName, storedName } from "./in_space.ts";
import {
  answerOf,
  followErasures,
  forget,
  MOST_LISTED,
  notesOf,
  READ,
  whilePaired,
} from "./kept.ts";
import type { Link } from "./link.ts";
import { database } from "./storage.ts";
import { broken } from "./wires.ts";

export const SPACES = "/v1/spaces";
/** It belongs to no space, so neither an erasure nor the size drops it. */
const LIST = storedName("", SPACES);
const KEPT = ["notes", "answers", "numbers"] as const;

/** Returns the spaces that the phone was given; without a link, those of the last time. */
export async function spacesAnswer(link: Link | null): Promise<Response> {
  const response = await link?.fetch(SPACES).catch(() => undefined);
  if (response === undefined) {
    const kept = await (await database()).get("answers", LIST);
    const headers = { "Content-Type": "application/json" };
    return kept ? new Response(kept.body, { headers }) : Promise.reject(broken());
  }
  if (response.ok) {
    await keepList(await response.clone().blob()).catch(() => undefined); // a full phone still shows it
  }
  return response;
}

/** Stores the list, and drops all that is kept of other spaces. Their entries stay in the outbox. */
async function keepList(body: Blob): Promise<void> {
  const { items }: SpaceList = JSON.parse(await body.text());
  const given = new Set([null, "", ...items.map(idOf)]);
  await whilePaired(async (transaction) => {
    for (const store of KEPT.map((name) => transaction.objectStore(name))) {
      const gone = (await store.getAllKeys()).filter((each) => !given.has(partsOfName(each)[0]));
      await Promise.all(gone.map((each) => store.delete(each)));
    }
    await transaction.objectStore("answers").put({ address: LIST, body, time: Date.now() });
  });
  await (given.has(spaceId) || forget());
}

/** Drops what was erased in spaces that are not open. One that fails is looked at the next time. */
export async function followOthers(link: Link, others: readonly (string | null)[]): Promise<void> {
  for (const space of others) {
    await followErasures(link, space, () => dropChanged(link, space)).catch(() => undefined);
  }
}

/** Drops the notes of a space that are gone, or whose kept text may be an erased version. */
async function dropChanged(link: Link, space: string | null): Promise<void> {
  const notes = await notesOf(space);
  while (notes.length > 0) {
    const some = notes.splice(0, MOST_LISTED);
    const body = JSON.stringify({ keys: some.map(({ node }) => node.key) });
    const response = await answerOf(link, READ, { method: "POST", body }, space);
    const { items }: { items: NodeDocument[] } = await response.json();
    const present = new Map(items.map((each) => [each.key, `${each.version} ${each.updated_at}`]));
    const stale = some.filter(({ node, textOf = "" }) => present.get(node.key) !== textOf);
    await whilePaired((transaction) => {
      const store = transaction.objectStore("notes");
      return Promise.all(stale.map(({ node }) => store.delete(storedName(space, node.key))));
    });
  }
}
