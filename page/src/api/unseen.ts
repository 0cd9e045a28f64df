// What other members changed in each shared space since the person last looked.

import { computed, signal } from "@preact/signals";
import { ask, Problem } from "./client.ts";
import { afterEvents } from "./events.ts";
import type { UnseenList } from "./schema.ts";
import { referenceTo } from "./space.ts";

/** By the id of the space. One that has not answered yet is missing. */
export const unseen = signal<ReadonlyMap<string, UnseenList | Problem>>(new Map());

const changes = computed(() =>
  [...unseen.value].flatMap(([space, list]) =>
    list instanceof Problem ? [] : list.items.map((change) => ({ space, change })),
  ),
);

export const unseenCount = computed(() => changes.value.length);

/** What gets a dot in the tree: `referenceTo` each changed note, and each folder above it. */
export const dotted = computed(() => {
  const found = new Set<string>();
  for (const { space, change } of changes.value) {
    found.add(referenceTo({ space, key: change.key }));
    const path = change.source ? `${change.source.name}/${change.source.item}` : "";
    for (const slash of path.matchAll(/\//g)) {
      found.add(referenceTo({ space, key: path.slice(0, slash.index + 1) }));
    }
  }
  return found;
});

/** Keeps the list of a space up to date; returns how to end this. */
export function followUnseen(space: string): () => void {
  let requests = 0;
  const read = async () => {
    const request = ++requests;
    const answer = await ask("GET /v1/unseen", { space }).catch((error: unknown) => {
      if (error instanceof Problem) {
        return error;
      }
      throw error;
    });
    if (request === requests) {
      unseen.value = new Map(unseen.value).set(space, answer);
    }
  };
  void read();
  // Seen marks are recorded in the personal land.
  const stop = afterEvents(
    (event) =>
      event.space === space
        ? /^(?:node|history)\./.test(event.type)
        : event.type === "land.changed",
    read,
  );
  return () => {
    requests++;
    stop();
    unseen.value = new Map([...unseen.value].filter(([each]) => each !== space));
  };
}
