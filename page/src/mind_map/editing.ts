// Turns what a person does in a map into edits: typing, moving, deleting, pasting.

import { computed, signal } from "@preact/signals";
import { tell } from "../shell/notice.tsx";
import { nameOf } from "../shell/reading.ts";
import { undoByKey } from "../shell/undo.ts";
import { texts } from "../texts/texts.ts";
import { applied, beside, type Edit, lastChildOf, moveTo, type Position } from "./edits.ts";
import type { Ending } from "./field.tsx";
import { additions, readList, writeList } from "./indented_list.ts";
import { newKey } from "./new_map.ts";
import type { Change, StoredMap } from "./stored_map.ts";
import { words } from "./texts.ts";
import { branchOf, isWithin, type Topic, type Tree, topicOf } from "./tree.ts";
import type { View } from "./view.ts";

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
}

export class Editing {
  readonly draft = signal<Draft | null>(null);
  /** A branch that was cut, and what the clipboard got for it. It moves when that is pasted. */
  readonly cut = signal<{ key: string; text: string } | null>(null);
  /** The stored tree, with the draft. */
  readonly tree = computed(() => {
    const [tree, draft] = [this.map.tree.value, this.draft.value];
    return tree && draft ? applied(tree, [editOf(tree, draft, draft.text)]) : tree;
  });
  /** Set at each render. */
  select: View["select"] = () => undefined;
  #drafts = 0;

  constructor(readonly map: StoredMap) {}

  get #stored(): Tree {
    return this.map.tree.peek() as Tree;
  }

  #change(edits: readonly Edit[], typed = ""): Change {
    return this.map.change(edits, topicOf(this.#stored, this.#stored.root).label, typed);
  }

  add(where: "child" | "before" | "after", from: string): void {
    const tree = this.#stored;
    const position = where === "child" ? lastChildOf(tree, from) : beside(tree, from, where);
    const key = newKey();
    this.draft.value = { id: ++this.#drafts, key, text: "", position, original: "", from };
    this.select(key, position.parent);
  }

  rename({ key, label }: Topic, text = label): void {
    this.draft.value = {
      id: ++this.#drafts,
      key,
      text,
      position: null,
      original: label,
      from: key,
    };
  }

  type(text: string): void {
    const draft = this.draft.peek();
    this.draft.value = draft && { ...draft, text };
  }

  /** Ends a draft. Several lines, as a paste gives them, make a branch. */
  end(id: number, how: Ending): void {
    const draft = this.draft.peek();
    if (draft?.id !== id) {
      return;
    }
    this.draft.value = null;
    const isSaved = how !== "cancelled" && draft.text.trim() !== "";
    if (isSaved && draft.text !== draft.original) {
      this.#save(draft);
    }
    if (!this.#stored.topics.has(draft.key)) {
      this.select(draft.from);
    } else if (how === "child") {
      this.add("child", draft.key);
    }
  }

  #save(draft: Draft): void {
    const label = draft.text.trim();
    const edit = editOf(this.#stored, draft, label);
    if (edit.op === "add" && /[\n\r]/.test(label)) {
      const keys = [draft.key];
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
      this.select((edits[0] as Edit).key, at.parent);
    }
  }

  move(edit: Edit | null): void {
    if (edit?.op === "move") {
      this.#change([edit]);
      this.select(edit.key, edit.parent);
    }
  }

  moveTo(key: string, to: Position): void {
    this.move(moveTo(this.#stored, key, to));
  }

  attach({ key, label }: { key: string; label: string }, parent: string): void {
    const edit: Edit = { op: "attach", key, label, ...lastChildOf(this.#stored, parent) };
    this.#offerUndo(words.attached(nameOf({ label })), this.#change([edit]));
    this.select(parent, parent); // it stays selected, for the next one
  }

  delete(topic: Topic): void {
    const { key, parent, isNote } = topic;
    if (parent === null) {
      return;
    }
    const tree = this.#stored;
    const siblings = topicOf(tree, parent).children;
    const index = siblings.indexOf(key);
    const hasNotes = branchOf(tree, key).some((row) => row.topic.isNote);
    const [name, hasChildren] = [nameOf(topic), topic.children.length > 0];
    const said = isNote ? words.detached(name) : words.deleted(name, hasChildren, hasNotes);
    this.#offerUndo(said, this.#change([{ op: "delete", key, from: parent }]));
    this.select(siblings[index + 1] ?? siblings[index - 1] ?? parent);
  }

  /** Returns a branch as text for the clipboard. */
  copy(key: string, isCut: boolean): string {
    const text = writeList(this.#stored, key);
    this.cut.value = isCut && key !== this.#stored.root ? { key, text } : null;
    return text;
  }

  /** Moves the branch that was cut below a topic, or adds the lines of another text there. */
  paste(text: string, parent: string): void {
    const [tree, cut] = [this.#stored, this.cut.peek()];
    // Windows changes the line ends.
    if (cut?.text !== text.replaceAll("\r\n", "\n") || !tree.topics.has(cut.key)) {
      this.#addList(text, lastChildOf(tree, parent));
    } else if (isWithin(tree, parent, cut.key)) {
      tell(words.notIntoItself);
      return;
    } else {
      this.moveTo(cut.key, lastChildOf(tree, parent));
    }
    this.cut.value = null;
  }

  async undo(change = this.map.done.peek().at(-1)): Promise<void> {
    if (change === undefined || !(await this.map.undo(change))) {
      return undoByKey(); // it asks first, as the last step was made elsewhere
    }
    this.#show(change);
    tell(texts.undo.done);
  }

  async redo(): Promise<void> {
    const change = this.map.undone.peek().at(-1);
    if (change !== undefined) {
      await this.map.redo(change);
      this.#show(change);
    }
  }

  /** Selects the topic that a change concerned, or the parent of one that has gone. */
  #show({ edits: [edit] }: Change): void {
    const { topics } = this.#stored;
    const above = edit && ("parent" in edit ? edit.parent : "from" in edit ? edit.from : undefined);
    const key = [edit?.key, above].find((each) => topics.has(each ?? ""));
    if (key !== undefined && this.draft.peek() === null) {
      this.select(key, topics.get(key)?.parent ?? undefined);
    }
  }

  #offerUndo(text: string, change: Change): void {
    tell(text, { name: texts.common.undo, run: () => this.undo(change) });
  }
}

/** If another device has removed the topic or its parent, the text goes below the root. */
function editOf(tree: Tree, { key, position }: Draft, label: string): Edit {
  if (position === null) {
    return { op: "rename", key, label };
  }
  const at = tree.topics.has(position.parent) ? position : lastChildOf(tree, tree.root);
  return { op: "add", key, label, ...at };
}
