// Puts the thoughts of one day together.

import type { VaultNode } from "../api/space.ts";

export interface Day {
  /** A time on this day. */
  time: string;
  nodes: VaultNode[];
}

/** Returns the days of a list that is sorted by a time; days are those of this browser. */
export function byDay(nodes: readonly VaultNode[], timeOf: (node: VaultNode) => string): Day[] {
  const days: Day[] = [];
  for (const node of nodes) {
    const [time, last] = [timeOf(node), days.at(-1)];
    if (last !== undefined && dateOf(last.time) === dateOf(time)) {
      last.nodes.push(node);
    } else {
      days.push({ time, nodes: [node] });
    }
  }
  return days;
}

function dateOf(time: string): string {
  return new Date(time).toDateString();
}
