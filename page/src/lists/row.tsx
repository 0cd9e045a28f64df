// A thought in a list in which several can be marked.

import { useMemo, useRef } from "preact/hooks";
import type { VaultNode } from "../api/space.ts";
import { ThoughtLine, SharedSign } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { canEdit } from "../api/spaces.ts";
import { texts } from "../texts/texts.ts";

interface RowProps {
  node: VaultNode;
  /** The small words beside it. */
  note: string;
  /** Where it opens. */
  screen: string;
  isMarked: boolean;
  /** Somebody marks it or takes the mark off; with Shift, all since the last one. */
  onMark: (isRange: boolean) => void;
}

export function Row({ node, note, screen, isMarked, onMark }: RowProps) {
  const newest = useRef(onMark);
  newest.current = onMark;
  const mayMark = canEdit(node.space);
  // A list can have thousands of rows. Only those that change are made anew.
  return useMemo(
    () => (
      <li class="alive-row">
        <input
          type="checkbox"
          disabled={!mayMark}
          aria-label={texts.alive.mark(nameOf(node))}
          checked={isMarked}
          onClick={({ shiftKey }) => newest.current(shiftKey)}
        />
        <ThoughtLine space={node.space} node={node} screen={screen}>{(note || node.space) && <small>{note}<SharedSign node={node} /></small>}</ThoughtLine>
      </li>
    ),
    [node, note, isMarked, mayMark],
  );
}
