// Finds thoughts while somebody writes.

import { useEffect, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { NodeDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { useLast, useReading } from "../api/use_answer.ts";

const PAUSE_MS = 180; // after a letter, before the daemon is asked

/** Returns the thoughts that fit to words; without words, the most alive. */
export async function findThoughts(space: SpaceId, words: string, limit: number, signal?: AbortSignal): Promise<NodeDocument[]> {
  if (words === "") {
    return (await ask("GET /v1/nodes", { space, query: { order: "energy", limit }, signal })).items;
  }
  return (await ask("GET /v1/search", { space, query: { q: words, limit }, signal })).items.map(({ node }) => node);
}

/**
 * Reads something for a text that somebody is writing; null before the first answer.
 *
 * The last answer stays until the next one is there. `about` is another text if `read` does
 * something else.
 */
export function useFinding<T>(
  text: string,
  read: (words: string, signal: AbortSignal) => Promise<T>,
  about = "",
): T | null {
  const words = usePaused(text.trim());
  return useLast(useReading(`${about} ${words}`, (signal) => read(words, signal)).value);
}

/** Returns a text as it was when somebody last paused. */
function usePaused(text: string): string {
  const [paused, setPaused] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setPaused(text), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return paused;
}
