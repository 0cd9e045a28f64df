// Edits of a mind map, and their effect on a tree before the daemon has confirmed them.

import { branchOf, isWithin, type Topic, type Tree, topicOf } from "./tree.ts";

/** Below `parent`, after a sibling or first. */
export interface Position {
  parent: string;
  after: string | null;
}

export type Edit =
  | ({ op: "add"; key: string; label: string; body?: string } & Position)
  /** The daemon needs no label. */
  | ({ op: "attach"; key: string; label: string } & Position)
  | ({ op: "move"; key: string; from: string } & Position)
  | { op: "rename"; key: string; label: string }
  | { op: "link"; key: string; to: string }
  | { op: "unlink"; key: string; to: string }
  | { op: "delete"; key: string; from: string };

export type Step = "up" | "down" | "in" | "out";

/** That of 1 ATP, with which a node begins. */
const NEW_LIGHT = 1 / 6;

/**
 * Returns a tree after some edits.
 *
 * An edit that does not fit is skipped: the tree may contain it already, or another device's.
 */
export function applied(tree: Tree, edits: readonly Edit[]): Tree {
  if (edits.length === 0) {
    return tree;
  }
  const copy = new TreeCopy(tree);
  for (const edit of edits) {
    copy.apply(edit);
  }
  return copy;
}

class TreeCopy implements Tree {
  readonly root: string;
  readonly isColoured: boolean;
  links: Tree["links"];
  readonly topics: Map<string, Topic>;
  /** The lists that were copied already, by parent. */
  readonly #children = new Map<string, string[]>();

  constructor({ root, links, topics, isColoured = false }: Tree) {
    this.isColoured = isColoured;
    this.root = root;
    this.links = links;
    this.topics = new Map(topics);
  }

  apply(edit: Edit): void {
    const topic = this.topics.get(edit.key);
    if (edit.op === "add" || edit.op === "attach") {
      if (topic === undefined && this.topics.has(edit.parent)) {
        const { key, label, parent } = edit;
        const isNote = edit.op === "attach";
        this.#insert({ key, label, parent, isNote, children: [], light: NEW_LIGHT }, edit);
      }
    } else if (topic === undefined) {
      return;
    } else if (edit.op === "rename") {
      this.topics.set(edit.key, { ...topic, label: edit.label, markup: undefined });
    } else if (edit.op === "link" || edit.op === "unlink") {
      const link = { from: edit.key, to: edit.to, label: null, isRemovable: true };
      const others = this.links.filter(
        ({ from, to, isRemovable }) => !(isRemovable && from === link.from && to === link.to),
      );
      this.links = edit.op === "link" ? [...others, link] : others;
    } else if (edit.op === "delete") {
      this.#delete(topic);
    } else if (this.#canMove(topic, edit.parent)) {
      this.#unlink(topic);
      this.#insert({ ...topic, parent: edit.parent }, edit);
    }
  }

  #canMove({ key }: Topic, parent: string): boolean {
    let at = this.topics.get(parent);
    while (at?.parent && at.key !== key) {
      at = this.topics.get(at.parent);
    }
    return at !== undefined && at.key !== key;
  }

  #insert(topic: Topic, { parent, after }: Position): void {
    const siblings = this.#childrenOf(parent);
    const index = after === null ? 0 : siblings.lastIndexOf(after) + 1 || siblings.length;
    siblings.splice(index, 0, topic.key);
    this.topics.set(topic.key, topic);
  }

  #unlink({ key, parent }: Topic): void {
    const siblings = this.#childrenOf(parent as string);
    siblings.splice(siblings.indexOf(key), 1);
  }

  #delete(topic: Topic): void {
    if (topic.parent !== null) {
      this.#unlink(topic);
      for (const row of branchOf(this, topic.key)) {
        this.topics.delete(row.topic.key);
        this.#children.delete(row.topic.key);
      }
    }
  }

  #childrenOf(key: string): string[] {
    let children = this.#children.get(key);
    if (children === undefined) {
      const topic = topicOf(this, key);
      children = [...topic.children];
      this.#children.set(key, children);
      this.topics.set(key, { ...topic, children });
    }
    return children;
  }
}

export function lastChildOf(tree: Tree, parent: string): Position {
  return { parent, after: topicOf(tree, parent).children.at(-1) ?? null };
}

/** Returns the position next to a topic. The root has no siblings, so it gets a child. */
export function beside(tree: Tree, key: string, where: "before" | "after"): Position {
  const { parent } = topicOf(tree, key);
  if (parent === null) {
    return lastChildOf(tree, key);
  }
  const { children } = topicOf(tree, parent);
  return { parent, after: where === "after" ? key : (children[children.indexOf(key) - 1] ?? null) };
}

/** Returns the edit that moves a topic, or null if it is there already. */
export function moveTo(tree: Tree, key: string, to: Position): Edit | null {
  const { parent: from } = topicOf(tree, key);
  const isThere = to.after === key || to.after === beside(tree, key, "before").after;
  return from === null || (from === to.parent && isThere) ? null : { op: "move", key, from, ...to };
}

/** Returns the edit that moves a topic by one step, or null if there is no room. */
export function moveBy(tree: Tree, key: string, step: Step): Edit | null {
  const { parent } = topicOf(tree, key);
  if (parent === null) {
    return null;
  }
  if (step === "out") {
    return parent === tree.root ? null : moveTo(tree, key, beside(tree, parent, "after"));
  }
  const { children } = topicOf(tree, parent);
  const sibling = children[children.indexOf(key) + (step === "down" ? 1 : -1)];
  if (sibling === undefined) {
    return null;
  }
  const where = step === "up" ? "before" : "after";
  return moveTo(
    tree,
    key,
    step === "in" ? lastChildOf(tree, sibling) : beside(tree, sibling, where),
  );
}

/** Returns the edits that move branches to one place, in their order; none if it is inside them. */
export function moveAllTo(tree: Tree, keys: readonly string[], to: Position): Edit[] {
  if (keys.some((key) => isWithin(tree, to.parent, key))) {
    return [];
  }
  const { children } = topicOf(tree, to.parent);
  const above = children.slice(0, children.indexOf(to.after ?? "") + 1);
  const first = above.findLast((each) => !keys.includes(each)) ?? null;
  const edits = keys.map((key, index) => ({
    op: "move" as const,
    key,
    from: topicOf(tree, key).parent as string,
    parent: to.parent,
    after: keys[index - 1] ?? first,
  }));
  return edits.some((each) => moveTo(tree, each.key, each) !== null) ? edits : [];
}
