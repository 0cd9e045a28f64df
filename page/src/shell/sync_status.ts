// Keeps up to date on how many devices everything is safe.

import { useEffect } from "preact/hooks";
import type { DaemonEvent } from "../api/event_stream.ts";
import type { AttentionDocument, Status } from "../api/schema.ts";
import { type Live, useAnswer } from "../api/use_answer.ts";
import { lackedFiles } from "../devices/standing_files.ts";
import { usePolling } from "../notes/polling.ts";

const AGAIN_MS = 1500;
const ATTENTION_MS = 10_000;

export function stopsSync({ level }: AttentionDocument): boolean {
  return level === "question" || level === "problem";
}

/** Returns what needs attention in all spaces. No event tells of folders, or of other spaces. */
export function useAttention(everyMs = ATTENTION_MS): readonly AttentionDocument[] | null {
  const { value, refresh } = useAnswer("GET /v1/attention", { space: null }, ({ type }) =>
    /^(?:sync|peer)\./.test(type),
  );
  usePolling(refresh, everyMs);
  return value?.items ?? null;
}

/** Whether an event tells of a write, or of another device. */
export function changesSafety({ type }: DaemonEvent): boolean {
  return /^(?:(?:sync|peer|node|edge|history)\.|pulse$)/.test(type);
}

/** Returns the status, which follows writes and their acknowledgements, and the events that `concerns` it. */
export function useSyncStatus(concerns?: (event: DaemonEvent) => boolean): Live<Status> {
  const status = useAnswer(
    "GET /v1/status",
    {},
    (event) => changesSafety(event) || !!concerns?.(event),
  );
  // A quick acknowledgement has no event, as the daemon reports only states that last.
  useEffect(() => {
    const isAwaited = status.value?.spaces[0]?.devices.some(
      (each) =>
        each.online &&
        !each.safe &&
        (each.pending_out > 0 || lackedFiles(each)?.kind !== "skipped"),
    );
    const timer = isAwaited ? setTimeout(status.refresh, AGAIN_MS) : undefined;
    return () => clearTimeout(timer);
  }, [status.value]);
  return status;
}
