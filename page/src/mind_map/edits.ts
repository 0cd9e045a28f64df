// Edits of a mind map, and their effect on a tree before the daemon has confirmed them.

import { branchOf, type Topic, type Tree, topicOf } from "./tree.ts";

/** Below `parent`, after a sibling or first. */
export interface Position {
  parent: string;
  after: string | null;
}

export type Edit =
  | ({ op: "add"; key: string; label: string } & Position)
  /** The daemon needs no label. */
  | ({ op: "attach"; key: string; label: string } & Position)
  | ({ op: "move"; key: string; from: string } & Position)
  | { op: "rename"; key: string; label: string }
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
  readonly links: Tree["links"];
  readonly topics: Map<string, Topic>;
  /** The lists that were copied already, by parent. */
  readonly #children = new Map<string, string[]>();

  constructor({ root, links, topics }: Tree) {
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
      this.topics.set(edit.key, { ...topic, label: edit.label });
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
