// Which topics others have selected. A selection travels as the caret of the text editor, so
// people in the text view and in a map see each other.

import { useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import {
  createAbsolutePositionFromRelativePosition,
  createRelativePositionFromJSON,
  createRelativePositionFromTypeIndex,
  type Text,
} from "yjs";
import { abilities } from "../../api/abilities.ts";
import { ask } from "../../api/client.ts";
import type { SpaceId } from "../../api/space.ts";
import { spaceWith } from "../../api/spaces.ts";
import { useReading } from "../../api/use_answer.ts";
import type { LiveText } from "../../editor/live_text.ts";
import { words } from "../texts.ts";
import { ancestorsOf } from "../tree.ts";
import type { View } from "../view.ts";
import { entryOf } from "./rewriting.ts";
import type { Entry, Structure } from "./structure.ts";

/** Of a name, which comes from another device. */
const MOST_LETTERS = 24;

/** Tells others of the selection. Returns their names by topic; a folded topic stands for its branch. */
export function usePresence(
  { text, awareness }: LiveText,
  structure: Structure,
  { space, selected, rows, tree }: View,
): ReadonlyMap<string, string> {
  const name = useOwnName(space);
  useEffect(() => awareness.setLocalStateField("user", { name }), [awareness, name]);
  useEffect(() => {
    const entry = entryOf(structure, selected.key); // a new topic is not in the text yet
    if (entry) {
      const head = createRelativePositionFromTypeIndex(text, entry.parent ? entry.labelAt : 0);
      const cursor = { anchor: head, head };
      if (JSON.stringify(cursor) !== JSON.stringify(awareness.getLocalState()?.cursor)) {
        awareness.setLocalStateField("cursor", cursor);
      }
    }
  }, [awareness, structure, selected.key]);

  const [moves, setMoves] = useState(0);
  useLayoutEffect(() => {
    const count = (_: unknown, origin: unknown) => origin !== "local" && setMoves((n) => n + 1);
    awareness.on("change", count);
    return () => awareness.off("change", count);
  }, [awareness]);
  return useMemo(() => {
    const names = new Map<string, Set<string>>();
    const isShown = (key: string) => rows.some(({ topic }) => topic.key === key);
    for (const [client, state] of awareness.getStates()) {
      const at = client === awareness.clientID ? null : indexOf(state.cursor?.head, text);
      if (at !== null) {
        const { key } = at === 0 ? structure.root : entryAt(structure, at);
        const shown = [key, ...ancestorsOf(tree, key)].find(isShown) ?? tree.root;
        const name = String(state.user?.name ?? "").slice(0, MOST_LETTERS) || words.somebody;
        names.set(shown, (names.get(shown) ?? new Set<string>()).add(name));
      }
    }
    return new Map([...names].map(([key, all]) => [key, [...all].join(", ")]));
  }, [awareness, moves, structure, rows]);
}

/** The person's name in a shared space, else that of the device. */
function useOwnName(space: SpaceId): string {
  const { value } = useReading("devices", async (signal) =>
    abilities.outbox ? null : ask("GET /v1/devices", { space, signal }),
  );
  return spaceWith(space)?.me ?? value?.items.find((device) => device.is_this)?.name ?? "";
}

function entryAt({ entries, root }: Structure, at: number): Entry {
  return entries.findLast(({ from, to }) => from <= at && at < to) ?? root;
}

function indexOf(position: unknown, text: Text): number | null {
  if (position === null || typeof position !== "object" || text.doc === null) {
    return null;
  }
  try {
    const relative = createRelativePositionFromJSON(position);
    const found = createAbsolutePositionFromRelativePosition(relative, text.doc);
    return found?.type === text ? found.index : null;
  } catch {
    return null; // any program can send a presence
  }
}
