// Arranges the neighbours of a node as a tree: backlinks on the left, links on the right.

import type { Neighbour } from "../api/schema.ts";
import { brightness } from "../shell/ember.tsx";
import { nameOf } from "../shell/reading.ts";
import { texts } from "../texts/texts.ts";
import { words } from "./texts.ts";
import { type Topic, type Tree, treeOf } from "./tree.ts";

type Listed = Omit<Topic, "children">;

export interface Around {
  /** The key of the node in the middle. */
  key: string;
  neighbours: readonly Neighbour[];
  /** Whether it may have more. */
  isCut: boolean;
}

/** Edges that their arrow explains. */
const PLAIN = new Set(["link", "attachment", "tagged"]);
const byName = new Intl.Collator(undefined, { numeric: true });

/** Each node appears once, at its first step. `further` has the neighbours of some neighbours. */
export function neighbourhoodOf(
  middle: Neighbour["node"],
  first: Around,
  further: readonly Around[],
): Tree {
  const { key, energy, body } = middle;
  const label = nameOf(middle);
  const root = { key, label, parent: null, light: brightness(energy.atp), hasText: Boolean(body) };
  const listed = new Map<string, Listed>([[key, root]]);
  for (const around of [first, ...further]) {
    // The pictures of other notes say nothing about this one.
    const shown = around.neighbours.filter(({ node }) => around === first || node.type !== "file");
    const topics = shown.map((each) => topicOf(each, around.key));
    for (const topic of topics.sort((one, other) => byName.compare(one.label, other.label))) {
      listed.has(topic.key) || listed.set(topic.key, topic);
    }
    const parent = listed.get(around.key);
    if (around.isCut && parent !== undefined) {
      parent.detail = words.hasMoreLinks(around.neighbours.length);
    }
  }
  return treeOf(listed.values());
}

function topicOf({ node, edges = [] }: Neighbour, parent: string): Listed {
  const isOut = edges.some(({ to }) => to === node.key);
  const isIn = edges.some(({ from }) => from === node.key);
  const relations = edges
    .filter(({ type }) => !PLAIN.has(type))
    .map(({ type, to }) => texts.thought[to === node.key ? "outgoing" : "incoming"](type));
  const isUnwritten = node.type === "placeholder" && !node.body;
  return {
    key: node.key,
    label: nameOf(node),
    parent,
    light: brightness(node.energy.atp),
    detail: isUnwritten ? words.unwritten : [...new Set(relations)].join(", ") || undefined,
    side: isOut ? "right" : "left",
    arrow: isOut && isIn ? "both" : isOut ? "out" : "in",
  };
}
