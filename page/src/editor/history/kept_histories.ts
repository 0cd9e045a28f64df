// Keeps the undo histories of the last notes. They hold deleted text, so they stay in memory.

import type { Text } from "@codemirror/state";
import { ask, Problem } from "../../api/client.ts";
import { atEvents } from "../../api/events.ts";
import { onSpaceChange } from "../../api/space.ts";
import { UndoHistory } from "./undo_history.ts";

const MOST_NOTES = 20;

/** Those of closed notes; the last one was closed last. */
const kept = new Map<string, UndoHistory>();
/** Those of open notes, each with its key. */
const lent = new Map<UndoHistory, string>();

/** The daemon's number that changes with each erasure, as far as this tab has followed them. */
let erasureTag: Promise<number | null> | undefined;

// Another space can have a note with the same key, and an undo would put this text into it.
onSpaceChange(() => {
  forget(() => true);
  erasureTag = undefined;
});

atEvents(({ key, type }) => {
  if (type.endsWith(".erased")) {
    forget((each) => each === key);
    erasureTag = erasureTag?.then(readErasureTag);
  } else if (type === "lost") {
    // A hidden or disconnected tab misses events, and cannot tell which note was erased.
    erasureTag = erasureTag?.then(async (before) => {
      const now = await readErasureTag();
      if (now !== null && before !== null && now !== before) {
        forget(() => true);
      }
      return now ?? before;
    });
  }
});

/** Lends a note's history to one view, until `signal` ends. A second view of it begins its own. */
export function borrowHistory(key: string, text: Text, signal: AbortSignal): UndoHistory {
  const history = kept.get(key) ?? new UndoHistory(text);
  erasureTag ??= readErasureTag();
  kept.delete(key);
  lent.set(history, key);
  history.catchUp(text);
  signal.addEventListener("abort", () => {
    lent.delete(history);
    if (history.done.length + history.undone.length > 0) {
      kept.delete(key);
      kept.set(key, history);
    }
    for (const oldest of [...kept.keys()].slice(0, -MOST_NOTES)) {
      kept.delete(oldest);
    }
  });
  return history;
}

function forget(isErased: (key: string) => boolean): void {
  for (const key of [...kept.keys()].filter(isErased)) {
    kept.delete(key);
  }
  for (const [history, key] of lent) {
    if (isErased(key)) {
      history.done.length = history.undone.length = 0;
    }
  }
}

/** Returns null while the daemon is away. */
async function readErasureTag(): Promise<number | null> {
  try {
    return (await ask("GET /v1/phones/erasures", {})).tag;
  } catch (error) {
    if (error instanceof Problem) {
      return null;
    }
    throw error;
  }
}
