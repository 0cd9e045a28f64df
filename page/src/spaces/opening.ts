// Opens a note of another space.

import { ask } from "../api/client.ts";
import { loadPart } from "../shell/loading.ts";
import { goToAddress } from "../shell/route.ts";
import { allStored } from "../shell/saving.tsx";
import { addressElsewhere, located } from "./references.ts";

/** `at` is a place in its text, or empty. */
export async function openElsewhere(reference: string, at: string): Promise<void> {
  const line = at === "" ? undefined : await lineOf(reference, at);
  await allStored();
  goToAddress(addressElsewhere(reference, line));
}

async function lineOf(reference: string, at: string): Promise<number | undefined> {
  const { placeIn } = await loadPart(() => import("../editor/places.ts"));
  const text = await ask("GET /v1/nodes/{key}/body", located(reference));
  const place = placeIn(text, at);
  return place === null ? undefined : text.slice(0, place.from).split("\n").length;
}
