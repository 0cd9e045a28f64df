// Where the arrow keys lead, in the map and in the outline.

import { type Layout, middleOf, type Placed } from "./layout.ts";
import type { Row } from "./tree.ts";

export type Arrow = "ArrowUp" | "ArrowDown" | "ArrowLeft" | "ArrowRight";

/** The topic to select, or whether to fold the selected one; null if nothing is there. */
export type Move = { select: string } | { fold: boolean } | null;

/** In the map, arrows go where they point. */
export function inMap({ topics }: Layout, key: string, arrow: Arrow): Move {
  const from = topics.get(key) as Placed;
  if (arrow === "ArrowUp" || arrow === "ArrowDown") {
    const sign = arrow === "ArrowUp" ? -1 : 1;
    const isAhead = (each: Placed) => sign * (middleOf(each) - middleOf(from)) > 0;
    const onSide = [...topics.values()].filter(
      (each) => each.parent !== null && each.side === from.side && isAhead(each),
    );
    // A branch that ends earlier is not skipped.
    const depth = Math.max(from.row.depth, 1);
    const isInColumn = ({ row, children }: Placed) =>
      row.depth === depth || (row.depth < depth && children.length === 0);
    const siblings = onSide.filter(({ parent }) => parent === from.parent);
    return nearest(from, siblings) ?? nearest(from, onSide.filter(isInColumn));
  }
  const side = arrow === "ArrowLeft" ? "left" : "right";
  if (from.parent !== null && from.side !== side) {
    return { select: from.parent.row.topic.key };
  }
  const children = from.children.filter((each) => each.side === side);
  return from.row.isFolded ? { fold: false } : nearest(from, children);
}

function nearest(from: Placed, others: readonly Placed[]): Move {
  const distance = (each: Placed) => Math.round(Math.abs(middleOf(each) - middleOf(from)));
  let [best] = others;
  for (const each of others) {
    best = best !== undefined && distance(best) <= distance(each) ? best : each;
  }
  return best === undefined ? null : { select: best.row.topic.key };
}

/** In the outline, arrows follow the ARIA tree pattern. */
export function inOutline(rows: readonly Row[], key: string, arrow: Arrow): Move {
  const index = rows.findIndex(({ topic }) => topic.key === key);
  const { topic, isFolded } = rows[index] as Row;
  const select = (found: string | null | undefined) => (found ? { select: found } : null);
  const isOpen = topic.children.length > 0 && !isFolded;
  switch (arrow) {
    case "ArrowUp":
      return select(rows[index - 1]?.topic.key);
    case "ArrowDown":
      return select(rows[index + 1]?.topic.key);
    case "ArrowLeft":
      return isOpen && topic.parent !== null ? { fold: true } : select(topic.parent);
    case "ArrowRight":
      return isFolded ? { fold: false } : select(topic.children[0]);
  }
}
