// Keeps up to date on how many devices everything is safe.

import { useEffect, useRef } from "preact/hooks";
import { abilities } from "./abilities.ts";
import { ask } from "./client.ts";
import type { DaemonEvent } from "./event_stream.ts";
import { usePolling } from "./polling.ts";
import type { AttentionDocument, Status } from "./schema.ts";
import type { SpaceId } from "./space.ts";
import { lackedFiles } from "./standing_files.ts";
import { type Live, useReading } from "./use_answer.ts";

const AGAIN_MS = 1500;
const ATTENTION_MS = 10_000;

export function stopsSync({ level }: AttentionDocument): boolean {
  return level === "question" || level === "problem";
}

/** Whether the home screen has a card for a conflict. The others are only in the attention list. */
export function isOnHomeScreen({ messages }: AttentionDocument): boolean {
  const code = messages?.cause?.code ?? "";
  const isDuplicate = /\.(?:edited_while_moved|moved_twice)$/.test(code); // a phone has no card for it
  return code === "attention.conflict" || (abilities.canAdminister && isDuplicate);
}

/** Returns what needs attention in all spaces. No event tells of folders. */
export function useAttention(everyMs = ATTENTION_MS): readonly AttentionDocument[] | null {
  const { value, refresh } = useReading(
    "attention",
    (signal) => ask("GET /v1/attention", { space: null, signal }),
    ({ type }) => /^(?:sync|peer|spaces)\./.test(type),
  );
  usePolling(refresh, everyMs);
  return value?.items ?? null;
}

/** Whether an event tells of a write, or of another device. */
export function changesSafety({ type }: DaemonEvent): boolean {
  return /^(?:(?:sync|peer|spaces|node|edge|history)\.|pulse$)/.test(type);
}

/** Returns the status, which follows writes and their acknowledgements in all spaces. */
export function useSyncStatus(space: SpaceId): Live<Status> {
  const status = useReading(
    `${space}`,
    (signal) => ask("GET /v1/status", { space, signal }),
    changesSafety,
  );
  const delay = useRef(AGAIN_MS);
  // A quick acknowledgement has no event, as the daemon reports only states that last.
  useEffect(() => {
    const { spaces = [], unsynced_spaces: unsynced = [] } = status.value ?? {};
    const online = spaces[0]?.devices.filter((each) => each.online) ?? [];
    const isAwaited = online.some(
      (each) => !each.safe && (each.pending_out > 0 || lackedFiles(each)?.kind !== "skipped"),
    );
    // A shared space can stay behind for days.
    delay.current =
      isAwaited || unsynced.length === 0 ? AGAIN_MS : Math.min(1.5 * delay.current, ATTENTION_MS);
    const timer =
      isAwaited || (unsynced.length > 0 && online.length > 0)
        ? setTimeout(status.refresh, delay.current)
        : undefined;
    return () => clearTimeout(timer);
  }, [status.value]);
  return status;
}
