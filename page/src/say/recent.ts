// The notes that were opened last in this browser. Like the browser's history, it keeps only hashes.

import { nameInSpace } from "../api/space.ts";
import { hashOf } from "../shell/address.ts";
import type { Visit } from "../shell/panes.ts";

const NAME = "fractality-recent-notes";
const KEPT = 20;

/** Returns the hashes of their keys, each as `nameInSpace` gives it, the latest first. */
export function recentHashes(): string[] {
  return localStorage.getItem(NAME)?.match(/\b[0-9a-f]{16}\b\S*/g) ?? [];
}

export function noteVisit(visit: Visit | null): void {
  const [screen, key] = visit?.place ?? [];
  if ((screen === "thought" || screen === "mind-map") && key !== undefined) {
    const hashes = new Set([nameInSpace(hashOf(key), visit?.space ?? null), ...recentHashes()]);
    localStorage.setItem(NAME, [...hashes].slice(0, KEPT).join(" "));
  }
}
