// Keeps the undo histories of the last notes. They hold deleted text, so they stay in memory.

import type { Text } from "@codemirror/state";
import { ask, Problem } from "../../api/client.ts";
import { atEvents } from "../../api/events.ts";
import { isSameNode, type NodeRef, referenceTo, type SpaceId } from "../../api/space.ts";
import { UndoHistory } from "./undo_history.ts";

const MOST_NOTES = 20;

/** Those of closed notes, by their references; the last one was closed last. */
const kept = new Map<string, { note: NodeRef; history: UndoHistory }>();
/** Those of open notes. */
const lent = new Map<UndoHistory, NodeRef>();
/** Each space's number that changes with each erasure, as far as this tab has followed them. */
const erasureTags = new Map<SpaceId, Promise<number | null>>();

atEvents((event) => {
  for (const [space, tag] of erasureTags) {
    if (event.type.endsWith(".erased") && space === (event.space ?? null)) {
      forget((note) => isSameNode(note, event));
      erasureTags.set(
        space,
        tag.then(() => readErasureTag(space)),
      );
    } else if (event.type === "lost") {
      erasureTags.set(space, catchUp(space, tag));
    }
  }
});

/** A disconnected tab misses events, and cannot tell which note was erased. */
async function catchUp(space: SpaceId, tag: Promise<number | null>): Promise<number | null> {
  const [before, now] = [await tag, await readErasureTag(space)];
  if (now !== null && before !== null && now !== before) {
    forget((note) => note.space === space);
  }
  return now ?? before;
}

/** Lends a note's history to one view, until `signal` ends. A second view of it begins its own. */
export function borrowHistory(
  { space, key }: NodeRef,
  text: Text,
  signal: AbortSignal,
): UndoHistory {
  const [note, reference] = [{ space, key }, referenceTo({ space, key })];
  const history = kept.get(reference)?.history ?? new UndoHistory(text);
  erasureTags.set(space, erasureTags.get(space) ?? readErasureTag(space));
  kept.delete(reference);
  lent.set(history, note);
  history.catchUp(text);
  signal.addEventListener("abort", () => {
    lent.delete(history);
    if (history.done.length + history.undone.length > 0) {
      kept.delete(reference);
      kept.set(reference, { note, history });
    }
    for (const oldest of [...kept.keys()].slice(0, -MOST_NOTES)) {
      kept.delete(oldest);
    }
  });
  return history;
}

function forget(isErased: (note: NodeRef) => boolean): void {
  for (const [reference] of [...kept].filter(([, { note }]) => isErased(note))) {
    kept.delete(reference);
  }
  for (const [history, note] of lent) {
    if (isErased(note)) {
      history.done.length = history.undone.length = 0;
    }
  }
}

/** Returns null while the daemon is away. */
async function readErasureTag(space: SpaceId): Promise<number | null> {
  try {
    return (await ask("GET /v1/phones/erasures", { space })).tag;
  } catch (error) {
    if (error instanceof Problem) {
      return null;
    }
    throw error;
  }
}
