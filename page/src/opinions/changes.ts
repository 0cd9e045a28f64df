// Which events concern a circle.

import type { DaemonEvent } from "../api/event_stream.ts";

/** Whether an event changes what is known of circles: their people, thoughts or votes. */
export function changesCircles({ type }: DaemonEvent): boolean {
  return /^(?:circle|consensus|peer)\./.test(type);
}
