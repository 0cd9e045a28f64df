// Turns what a person does in a map into edits: typing, moving, deleting, pasting.

import { computed, signal } from "@preact/signals";
import { countEdit } from "../actions/pulses.ts";
import { tell } from "../shell/notice.tsx";
import { nameOf } from "../shell/reading.ts";
import { keepRefused } from "../shell/saving.tsx";
import { texts } from "../texts/texts.ts";
import { copyBranches, withTexts } from "./clipboard.ts";
import type { Change, EditableMap, Named } from "./editable_map.ts";
import { applied, beside, type Edit, lastChildOf, moveAllTo, type Position } from "./edits.ts";
import type { Ending } from "./field.tsx";
import { additions, readList } from "./indented_list.ts";
import { topicName } from "./names.ts";
import { newKey } from "./new_map.ts";
import { words } from "./texts.ts";
import { branchOf, type CrossLink, isWithin, type Topic, type Tree, topicOf } from "./tree.ts";
import type { View } from "./view.ts";
import { TYPED_BREAK } from "./wrapping.ts";

/** The daemon's limits. */
const MOST_EDITS = 10_000;
const MOST_LABEL_BYTES = 4096;

/** A topic that is being typed. A new one is stored only when it is complete. */
interface Draft {
  id: number;
  key: string;
  text: string;
  /** Null for a topic that exists. */
  position: Position | null;
  /** The label before; if the text is still that, another device's label stays. */
  original: string;
  /** What was selected before. */
  from: string;
  /** Whether its lines are those of one topic. Pasted lines are a list of topics. */
  hasBreaks?: boolean;
}

export class Editing {
  readonly draft = signal<Draft | null>(null);
  /** Branches that were cut, and what the clipboard got for them. They move when that is pasted. */
  readonly cut = signal<{ keys: readonly string[]; text: string } | null>(null);
  /** The topic from which a cross link is being drawn. */
  readonly linkStart = signal<string | null>(null);
  /** The stored tree, with the draft. */
  readonly tree = computed(() => {
    const [tree, draft] = [this.map.tree.value, this.draft.value];
    if (!tree || !draft) {
      return tree;
    }
    const label = draft.hasBreaks ? draft.text.replaceAll("\n", TYPED_BREAK) : draft.text;
    return applied(tree, [editOf(tree, draft, label)]);
  });
  /** Set at each render. */
  view: View | null = null;
  #drafts = 0;

  constructor(readonly map: EditableMap) {}

  /** Follows the map. Returns how to end this, which saves what is being typed. */
  follow(): () => void {
    const end = this.map.follow();
    return () => {
      this.end(this.#drafts, "left");
      end();
    };
  }

  get #stored(): Tree {
    return this.map.tree.peek() as Tree;
  }

  #change(edits: readonly Edit[], typed = ""): Change | null {
    countEdit({ space: this.map.space, key: this.#stored.root });
    return this.map.change(edits, typed);
  }

  add(where: "child" | "before" | "after", from: string): void {
    const tree = this.#stored;
    const position = where === "child" ? lastChildOf(tree, from) : beside(tree, from, where);
    const key = newKey();
    this.draft.value = { id: ++this.#drafts, key, text: "", position, original: "", from };
    this.view?.select(key, position.parent);
  }

  rename({ key, label, parent }: Topic, text?: string): void {
    const { lineBreak } = this.map;
    const original = lineBreak && parent !== null ? label.replaceAll(lineBreak, "\n") : label;
    this.draft.value = {
      id: ++this.#drafts,
      key,
      text: text ?? original,
      position: null,
      original,
      from: key,
      hasBreaks: original !== label,
    };
  }

  type(text: string, isLineBreak = false): void {
    const draft = this.draft.peek();
    this.draft.value = draft && { ...draft, text, hasBreaks: draft.hasBreaks || isLineBreak };
  }

  /** Ends a draft. Several lines, as a paste gives them, make a branch. */
  end(id: number, how: Ending): void {
    const draft = this.draft.peek();
    if (draft?.id !== id) {
      return;
    }
    this.draft.value = null;
    const isSaved = how !== "cancelled" && draft.text.trim() !== "";
    const isChanged = isSaved && draft.text !== draft.original;
    if (this.map.tree.peek() === null || this.map.problem.peek()?.status === 404) {
      if (isChanged) {
        keepRefused(draft, { title: words.topic, text: draft.text }, words.closed);
      }
      return;
    }
    if (isChanged) {
      this.#save(draft);
    }
    if (!this.#stored.topics.has(draft.key)) {
      this.view?.select(draft.from);
    } else if (how === "child") {
      this.add("child", draft.key);
    }
  }

  #save(draft: Draft): void {
    const tree = this.#stored;
    const lineBreak = (draft.key !== tree.root && this.map.lineBreak) || " ";
    const typed = draft.text.trim();
    const label = draft.hasBreaks ? typed.replaceAll("\n", lineBreak) : typed;
    const isGone = draft.position === null && !tree.topics.has(draft.key);
    const anew = { key: newKey(), position: lastChildOf(tree, tree.root) };
    const edit = editOf(tree, isGone ? { ...draft, ...anew } : draft, label);
    if (edit.op === "add" && /[\n\r]/.test(label)) {
      const keys = [edit.key];
      this.#addList(draft.text, edit, () => keys.pop() ?? newKey());
    } else {
      this.#change([edit], label);
    }
  }

  #addList(text: string, at: Position, keyOf = newKey): void {
    const items = readList(text);
    const isTooLong = (label: string) => new Blob([label]).size > MOST_LABEL_BYTES;
    const long = items.findIndex(
      ({ label }) => label.length > MOST_LABEL_BYTES / 4 && isTooLong(label),
    );
    if (items.length > MOST_EDITS) {
      tell(words.tooManyLines(MOST_EDITS));
    } else if (long >= 0) {
      tell(words.lineTooLong(long + 1));
    } else if (items.length > 0) {
      const edits = additions(items, { parent: at.parent, after: at.after }, keyOf);
      this.#offerUndo(words.added(edits.length), this.#change(edits, text));
      this.view?.select((edits[0] as Edit).key, at.parent);
    }
  }

  moveTo(keys: readonly string[], to: Position): void {
    const edits = moveAllTo(this.#stored, keys, to);
    if (keys.some((key) => isWithin(this.#stored, to.parent, key))) {
      tell(words.notIntoItself);
    } else if (edits[0] && this.#change(edits)) {
      this.view?.select(edits[0].key, to.parent);
      this.view?.selectAll(keys);
    }
  }

  async attach(note: Named, parent: string): Promise<void> {
    const edit = await this.map.attaching(note, lastChildOf(this.#stored, parent));
    this.#offerUndo(words.attached(nameOf(note)), this.#change([edit]));
    this.view?.select(parent, parent); // it stays selected, for the next one
  }

  delete(keys: readonly string[]): void {
    const tree = this.#stored;
    const topics = keys.map((key) => topicOf(tree, key));
    const edits = topics.map(
      ({ key, parent }): Edit => ({ op: "delete", key, from: parent as string }),
    );
    const change = this.#change(edits);
    const [first] = topics as [Topic];
    this.#offerUndo(
      keys.length > 1 ? words.deletedSeveral(keys.length) : deletionOf(tree, first),
      change,
    );
    const { key: parent, children } = topicOf(tree, first.parent as string);
    const [index, left] = [
      children.indexOf(first.key),
      children.filter((each) => !keys.includes(each)),
    ];
    if (change !== null) {
      this.view?.select(left[index] ?? left[index - 1] ?? parent);
    }
  }

  /** Ends the cross link that is being drawn at a topic, or cancels it. */
  endLink(to: string | null): void {
    const key = this.linkStart.peek();
    this.linkStart.value = null;
    const isDrawn = this.#stored.links.some((link) => link.from === key && link.to === to);
    if (key !== null && to !== null && key !== to && !isDrawn) {
      this.#change([{ op: "link", key, to }]);
    }
  }

  unlink({ from, to }: CrossLink): void {
    this.#change([{ op: "unlink", key: from, to }]);
  }

  /** Returns branches as text for the clipboard. */
  copy(keys: readonly string[], isCut: boolean): string {
    const text = copyBranches(this.map, this.#stored, keys);
    this.cut.value = isCut && !keys.includes(this.#stored.root) ? { keys, text } : null;
    return text;
  }

  /** Moves the branches that were cut below a topic, or adds the lines of another text there. */
  async paste(pasted: string, parent: string): Promise<void> {
    const cut = this.cut.peek();
    const [text, cutText] = await Promise.all([withTexts(pasted), cut && withTexts(cut.text)]);
    const tree = this.#stored;
    const at = lastChildOf(tree, tree.topics.has(parent) ? parent : tree.root);
    const moved = text === cutText ? cut?.keys.filter((key) => tree.topics.has(key)) : [];
    if (moved?.length) {
      this.moveTo(moved, at);
    } else {
      this.#addList(text, at);
    }
    if (!moved?.some((key) => isWithin(tree, at.parent, key))) {
      this.cut.value = null;
    }
  }

  async undo(change = this.map.done.peek().at(-1)): Promise<void> {
    if (change === undefined || !this.map.done.peek().includes(change)) {
      tell(words.nothingToUndo);
    } else if (await this.#revert(change)) {
      tell(texts.undo.done);
    }
  }

  async redo(): Promise<void> {
    const change = this.map.undone.peek().at(-1);
    if (change !== undefined) {
      await this.#revert(change);
    }
  }

  async #revert(change: Change): Promise<boolean> {
    const isDone = await this.map.revert(change);
    isDone ? this.#show(change) : tell(words.changedMeanwhile);
    return isDone;
  }

  /** Selects the topic that a change concerned, or the parent of one that has gone. */
  #show({ edits: [edit] }: Change): void {
    const { topics } = this.#stored;
    const above = edit && ("parent" in edit ? edit.parent : "from" in edit ? edit.from : undefined);
    const key = [edit?.key, above].find((each) => topics.has(each ?? ""));
    if (key !== undefined && this.draft.peek() === null) {
      this.view?.select(key, topics.get(key)?.parent ?? undefined);
    }
  }

  #offerUndo(text: string, change: Change | null): void {
    if (change !== null) {
      tell(text, { name: texts.common.undo, run: () => this.undo(change) });
    }
  }
}

/** If another device has removed its parent, the text goes below the root. */
function editOf(tree: Tree, { key, position }: Draft, label: string): Edit {
  if (position === null) {
    return { op: "rename", key, label };
  }
  const at = tree.topics.has(position.parent) ? position : lastChildOf(tree, tree.root);
  return { op: "add", key, label, ...at };
}

function deletionOf(tree: Tree, topic: Topic): string {
  const hasNotes = branchOf(tree, topic.key).some((row) => row.topic.isNote);
  const [name, hasChildren] = [topicName(topic), topic.children.length > 0];
  return topic.isNote ? words.detached(name) : words.deleted(name, hasChildren, hasNotes);
}
