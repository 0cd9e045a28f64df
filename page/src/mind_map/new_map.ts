// Makes keys for topics, and begins a mind map.

import { createNote } from "../actions/arranging.ts";
import { goIn } from "../shell/route.ts";
import { words } from "./texts.ts";

const KEY_BYTES = 8;

export function newKey(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(KEY_BYTES));
  return `topic-${[...bytes].map((each) => each.toString(16).padStart(2, "0")).join("")}`;
}

/** Its central topic is selected, so typing names it. */
export async function newMap(): Promise<void> {
  const { key } = await createNote(null, { text: words.central });
  goIn(null, "mind-map", key);
}
