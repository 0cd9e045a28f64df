// Places the topics of a tree on both sides of its root.

import { flextree } from "d3-flextree";
import type { Box } from "../land/view.ts";
import type { RichLine } from "./rich_lines.ts";
import type { Row, Side, Topic } from "./tree.ts";
import type { Line } from "./wrapping.ts";

export interface Size {
  width: number;
  height: number;
  /** Additional room on all sides. */
  padding: number;
  fontSize: number;
  lineHeight: number;
  lines: readonly RichLine[];
  details: readonly Line[];
}

export type SizeOf = (topic: Topic, depth: number) => Size;

/** A topic with its rectangle. The middle of the root is at 0, 0. */
export interface Placed extends Box {
  row: Row;
  size: Size;
  side: Side;
  /** Below which child of the root it is, from 0. */
  branch: number;
  parent: Placed | null;
  children: Placed[];
}

export interface Layout {
  /** In reading order. */
  topics: ReadonlyMap<string, Placed>;
  bounds: Box;
}

/** Between a topic and its children. */
const LEVEL_GAP = 42;
const SIBLING_GAP = 5;
const BRANCH_GAP = 16;
/** So few branches all stay on the right. */
const MOST_ON_ONE_SIDE = 3;

/** Lays out the rows of a tree. On a narrow screen, one side is easier to read. */
export function layOut(rows: readonly Row[], sizeOf: SizeOf, isBalanced: boolean): Layout {
  const topics = new Map<string, Placed>();
  for (const row of rows) {
    const parent = row.depth === 0 ? null : (topics.get(row.topic.parent as string) as Placed);
    const side = row.depth === 1 ? sideOf(row, isBalanced) : (parent?.side ?? "right");
    const size = sizeOf(row.topic, row.depth);
    const branch = row.depth === 1 ? row.index : (parent?.branch ?? 0);
    const placed = {
      row,
      size,
      side,
      branch,
      parent,
      children: [],
      left: 0,
      top: 0,
      right: 0,
      bottom: 0,
    };
    parent?.children.push(placed);
    topics.set(row.topic.key, placed);
  }
  const [root] = topics.values();
  // Lines to many children need more room to stay apart.
  const spread = isBalanced ? Math.min(4 * (root as Placed).children.length, 2 * LEVEL_GAP) : 0;
  placeSide(root as Placed, "left", spread);
  placeSide(root as Placed, "right", spread);
  return { topics, bounds: boundsOf(topics.values()) };
}

/** Sides follow from the number of branches, not their size: folding one moves none across. */
function sideOf({ topic, index, siblings }: Row, isBalanced: boolean): Side {
  const isLeft = isBalanced && siblings > MOST_ON_ONE_SIDE && index >= siblings / 2;
  return topic.side ?? (isLeft ? "left" : "right");
}

/** What the library needs of a node. Its trees grow downwards, so its x is our y. */
interface Node {
  placed: Placed;
  extent: [number, number];
  children: Node[];
  x: number;
  y: number;
}

// Plain objects are faster than those of `layout.hierarchy`, which has a new class for each call.
const arrange = flextree({
  nodeSize: (node: unknown) => (node as Node).extent,
  spacing: (one: unknown, other: unknown) => gapBetween(one as Node, other as Node),
}) as unknown as (root: Node) => void;

function placeSide(root: Placed, side: Side, spread: number): void {
  const nodes: Node[] = [];
  const nodeOf = (placed: Placed): Node => {
    const { width, height } = placed.size;
    const children = placed.children.filter((each) => each.side === side).map(nodeOf);
    const gap = LEVEL_GAP + (placed === root ? spread : 0);
    const node: Node = { placed, extent: [height, width + gap], children, x: 0, y: 0 };
    nodes.push(node);
    return node;
  };
  arrange(nodeOf(root));
  for (const { placed, x, y } of nodes) {
    const { width, height } = placed.size;
    const inner = y - root.size.width / 2;
    placed.left = side === "right" ? inner : -inner - width;
    placed.right = placed.left + width;
    placed.top = x - height / 2;
    placed.bottom = placed.top + height;
  }
}

function gapBetween({ placed: one }: Node, { placed: other }: Node): number {
  return one.parent === other.parent && one.row.depth > 1 ? SIBLING_GAP : BRANCH_GAP;
}

export function boundsOf(boxes: Iterable<Box>): Box {
  const bounds = { left: Infinity, top: Infinity, right: -Infinity, bottom: -Infinity };
  for (const { left, top, right, bottom } of boxes) {
    bounds.left = Math.min(bounds.left, left);
    bounds.top = Math.min(bounds.top, top);
    bounds.right = Math.max(bounds.right, right);
    bounds.bottom = Math.max(bounds.bottom, bottom);
  }
  return bounds;
}

export function overlaps(one: Box, other: Box): boolean {
  const across = one.left < other.right && other.left < one.right;
  return across && one.top < other.bottom && other.top < one.bottom;
}

export function middleOf({ top, bottom }: Box): number {
  return (top + bottom) / 2;
}
