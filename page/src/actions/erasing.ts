// What the person is about to erase. The frame shows the dialog, which outlives the thought's sheet.

import { signal } from "@preact/signals";
import type { Answer } from "../api/client.ts";
import type { SpaceId } from "../api/space.ts";

export interface Erasing {
  space: SpaceId;
  what: "thoughts" | "versions" | "trash";
  keys: string[];
  afterwards?: () => void;
}

export const erasing = signal<Erasing | null>(null);

/** Whether the person has a say. What has expired in the trash goes by itself. */
export function asksPerson({
  kind,
  waits_for: waitsFor,
}: Answer<"GET /v1/erasures">["pending"][number]): boolean {
  return waitsFor !== null || kind !== "expired";
}
