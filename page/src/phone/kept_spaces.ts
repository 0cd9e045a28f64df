// Keeps the list of spaces, and drops what the phone may no longer keep of them.

import type { SpaceList } from "../api/schema.ts";
import { idOf } from "../api/spaces.ts";
import { partsOfName, storedName } from "./in_space.ts";
import { forget, whilePaired } from "./kept.ts";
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
  await forget(given);
}
