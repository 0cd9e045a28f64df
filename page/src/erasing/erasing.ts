// What the person is about to erase. The frame shows the dialog, which outlives the thought's sheet.

import type { Answer } from "../api/client.ts";
import { signalInSpace } from "../api/space.ts";

export interface Erasing {
  what: "thoughts" | "versions" | "trash";
  keys: string[];
  afterwards?: () => void;
}

export const erasing = signalInSpace<Erasing | null>(null);

/** Whether the person has a say. What has expired in the trash goes by itself. */
export function asksPerson({
  kind,
  waits_for: waitsFor,
}: Answer<"GET /v1/erasures">["pending"][number]): boolean {
  return waitsFor !== null || kind !== "expired";
}
