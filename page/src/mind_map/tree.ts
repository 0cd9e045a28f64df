// A tree of topics, as the map and the outline show it.

import type { Markup } from "./rich_lines.ts";

export type Side = "left" | "right";

export interface Topic {
  key: string;
  label: string;
  /** How the label looks, if it is Markdown. */
  markup?: Markup | undefined;
  parent: string | null;
  children: readonly string[];
  /** Brightness, 0 to 1. */
  light: number;
  hasText?: boolean;
  /** A note is only detached when its branch is deleted. */
  isNote?: boolean;
  /** A line of small text below the label. */
  detail?: string | undefined;
  /** For a child of the root. Without it, the sides are balanced. */
  side?: Side | undefined;
  /** Where the line from the parent has an arrowhead. */
  arrow?: "in" | "out" | "both";
  /** Whether its light is a ring. */
  isHollow?: boolean;
  /** What the map says by its lines, for the outline and for screen readers. */
  remark?: string;
}

export interface CrossLink {
  from: string;
  to: string;
  label: string | null;
  /** Whether it was drawn in a map, and does not follow from a text. */
  isRemovable?: boolean;
  /** Whether it has no direction. */
  isMutual?: boolean;
}

export interface LegendEntry {
  sample: "filled" | "hollow" | "link";
  text: string;
}

export interface Tree {
  root: string;
  topics: ReadonlyMap<string, Topic>;
  links: readonly CrossLink[];
  /** Whether each branch of the root has a colour. */
  isColoured?: boolean;
  legend?: readonly LegendEntry[];
}

/** A topic in reading order. */
export interface Row {
  topic: Topic;
  depth: number;
  /** Its position among its siblings, from 0, and their number. */
  index: number;
  siblings: number;
  isFolded: boolean;
}

export type Folded = ReadonlySet<string>;

/** The layout is recursive, so deeper topics stay folded. They open as a map of their own. */
export const MAX_DEPTH = 500;
const MOST_AT_FIRST = 60;

/** Builds a tree from topics in which the root is first, and each parent before its children. */
export function treeOf(
  listed: Iterable<Omit<Topic, "children">>,
  links: readonly CrossLink[] = [],
): Tree {
  const topics = new Map<string, Topic & { children: string[] }>();
  for (const each of listed) {
    topics.set(each.key, { ...each, children: [] });
    topics.get(each.parent ?? "")?.children.push(each.key);
  }
  const [root = ""] = topics.keys();
  return { root, topics, links };
}

/** Returns a topic that must be in the tree. */
export function topicOf({ topics }: Tree, key: string): Topic {
  const topic = topics.get(key);
  if (topic === undefined) {
    throw new Error("The topic is not in the tree.");
  }
  return topic;
}

/** Returns the keys above a topic, its parent first. */
export function ancestorsOf({ topics }: Tree, key: string): string[] {
  const found = [];
  for (let at = topics.get(key)?.parent; at; at = topics.get(at)?.parent) {
    found.push(at);
  }
  return found;
}

/** Whether a topic is `branch` itself, or below it. */
export function isWithin(tree: Tree, key: string, branch: string): boolean {
  return key === branch || ancestorsOf(tree, key).includes(branch);
}

/** Returns the topics of a branch that are not folded away, in reading order. */
export function rowsOf(
  tree: Tree,
  folded: Folded = new Set(),
  top = tree.root,
  maxDepth = MAX_DEPTH,
): Row[] {
  const rows: Row[] = [];
  const waiting = [{ key: top, depth: 0, index: 0, siblings: 1 }];
  for (let next = waiting.pop(); next; next = waiting.pop()) {
    const { key, depth, index, siblings } = next;
    const topic = topicOf(tree, key);
    const { children } = topic;
    const isFolded = children.length > 0 && (folded.has(key) || depth >= maxDepth);
    rows.push({ topic, depth, index, siblings, isFolded });
    for (let at = isFolded ? -1 : children.length - 1; at >= 0; at--) {
      const key = children[at] as string;
      waiting.push({ key, depth: depth + 1, index: at, siblings: children.length });
    }
  }
  return rows;
}

/** Returns all topics of a branch, however deep, in reading order. */
export function branchOf(tree: Tree, key: string): Row[] {
  return rowsOf(tree, new Set(), key, Number.POSITIVE_INFINITY);
}

/** Returns the folds that hide everything deeper than a level. */
export function foldedBelow(tree: Tree, level: number): Set<string> {
  const parents = branchOf(tree, tree.root).filter(
    ({ topic, depth }) => depth >= level && topic.children.length > 0,
  );
  return new Set(parents.map(({ topic }) => topic.key));
}

/** Returns the folds with which a map opens: it shows as many whole levels as one can take in. */
export function initialFolds(tree: Tree): Set<string> {
  const below = (keys: readonly string[]) => keys.flatMap((key) => topicOf(tree, key).children);
  let keys = below([tree.root]);
  for (let level = 1, count = keys.length; keys.length > 0; level++) {
    keys = below(keys);
    count += keys.length;
    if (count > MOST_AT_FIRST) {
      return foldedBelow(tree, level);
    }
  }
  return new Set();
}

/**
 * Returns the folds with which a map shows about `mostRows` rows, if it has more topics.
 *
 * The first branches open by one level, as far as they fit; a few do in any case.
 */
export function foldsWithin(tree: Tree, mostRows: number): Set<string> {
  if (tree.topics.size <= mostRows) {
    return new Set();
  }
  const folded = foldedBelow(tree, 1);
  const branches = topicOf(tree, tree.root).children;
  let room = Math.max(mostRows - branches.length, mostRows / 4);
  for (const key of branches) {
    const more = topicOf(tree, key).children.length - 1;
    if (more >= 0 && more <= room) {
      room -= more;
      folded.delete(key);
    }
  }
  return folded;
}
