// The thought that is open: a ring around it, and lines to those that it is linked to.

import { ask } from "../api/client.ts";
import type { ShownNode } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { showsAttachments } from "./options.ts";
import type { Point, View } from "./view.ts";
import { onScreen } from "./view.ts";

const MOST_LINKS = 60;

/** A thought on the land and the thoughts that it is linked to. */
export interface Focused {
  node: ShownNode;
  linked: ShownNode[];
}

/** Asks where a thought and its most alive neighbours stand; null if it has no place. */
export async function focusOn(space: SpaceId, key: string, signal: AbortSignal): Promise<Focused | null> {
  const query = { order: "energy", limit: MOST_LINKS } as const;
  const around = await ask("GET /v1/nodes/{key}/neighbours", { space, path: { key }, query, signal });
  const keys = [key, ...around.items.map((each) => each.node.key)];
  const { items } = await ask("POST /v1/nodes/read", { space, body: { keys }, signal });
  const [node, ...linked] = items;
  return node?.key === key && node.place !== null ? { node, linked } : null;
}

/** Draws the lines. Its 0, 0 is the middle of the picture. */
export function Focus({ focused: { node, linked }, view }: { focused: Focused; view: View }) {
  const from = onScreen(view, node.place as Point);
  return (
    <svg class="land-focus" aria-hidden="true">
      {linked.map(({ key, place, type }) => place && (type !== "file" || showsAttachments.value) && <path key={key} d={bow(from, onScreen(view, place))} />)}
      <circle cx={from.x} cy={from.y} r="9" />
    </svg>
  );
}

/** Returns a line that is slightly bent, so that lines to one side stay apart. */
function bow(from: Point, to: Point): string {
  const middle = {
    x: (from.x + to.x) / 2 + (to.y - from.y) * 0.15,
    y: (from.y + to.y) / 2 - (to.x - from.x) * 0.15,
  };
  return `M${from.x} ${from.y}Q${middle.x} ${middle.y} ${to.x} ${to.y}`;
}
