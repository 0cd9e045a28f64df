// Which events concern topics and matches.

import type { DaemonEvent } from "../../api/event_stream.ts";
import { changesCircles } from "../../opinions/changes.ts";

/** Topics and matches also depend on the person's notes. */
export function changesTopics(event: DaemonEvent): boolean {
  return changesCircles(event) || /^(?:matches|node)\./.test(event.type);
}
