// A mind map that is the text of one note.

import { ChangeSet } from "@codemirror/state";
import { batch, computed, signal } from "@preact/signals";
import { linkName } from "../../actions/linking.ts";
import { abilities } from "../../api/abilities.ts";
import { ask, Problem } from "../../api/client.ts";
import { atEvents } from "../../api/events.ts";
import { isSameNode, located, type SpaceId, type VaultNode } from "../../api/space.ts";
import { isDendron } from "../../editor/dendron.ts";
import { borrowHistory } from "../../editor/history/kept_histories.ts";
import type { Step as TextStep, UndoHistory } from "../../editor/history/undo_history.ts";
import { openKeptText } from "../../editor/kept_text.ts";
import { ENDS, type LiveText, openText } from "../../editor/live_text.ts";
import { tell } from "../../shell/notice.tsx";
import { nameOf } from "../../shell/reading.ts";
import { keepRefused, save } from "../../shell/saving.tsx";
import { texts } from "../../texts/texts.ts";
import type { Change, EditableMap, Named } from "../editable_map.ts";
import type { Edit, Position } from "../edits.ts";
import { words } from "../texts.ts";
import { freshKey } from "./identity.ts";
import { Labels } from "./labels.ts";
import { emptyStructure, NoteText } from "./note_text.ts";
import { treeOfNote } from "./note_tree.ts";
import { textOfTopic } from "./passages.ts";
import { reverted } from "./reverting.ts";
import { docOf, entryOf, type Rewrite, rewritten } from "./rewriting.ts";
import type { Structure } from "./structure.ts";
import { type Addition, textEditsOf } from "./text_edits.ts";

/** What the map knows of a step that was made in it. It can then follow topics that others have moved. */
type Made = { rewrite: Rewrite; wasUnterminated: boolean } | { formerTitle: string };

/** Without `made`, it is from the text view or from an earlier visit. */
interface Step extends Change {
  inText: TextStep;
  made: Made | undefined;
}

interface Written {
  changes: ChangeSet;
  made: Made | undefined;
}

export class NoteMap implements EditableMap {
  readonly problem = signal<Problem | null>(null);
  readonly done = signal<readonly Step[]>([]);
  readonly undone = signal<readonly Step[]>([]);
  #history: UndoHistory | null = null;
  readonly #steps = new WeakMap<TextStep, Step>();
  readonly #note = signal<NoteText | null>(null);
  /** A title that the daemon does not have yet. */
  readonly #typedTitle = signal<string | null>(null);
  readonly #ending = new AbortController();
  #connection = new AbortController();
  readonly space: SpaceId;
  readonly labels: Labels;
  readonly lineBreak = "<br>";
  readonly takesFiles = true;
  #live: LiveText | null = null;
  readonly tree = computed(() => {
    const structure = this.#note.value?.structure.value;
    return structure ? treeOfNote(structure, this.#typedTitle.value, this.labels) : null;
  });

  constructor(private node: VaultNode) {
    this.space = node.space;
    this.labels = new Labels(node, isDendron(node), this.#ending.signal);
  }

  /** Only while there is a tree. */
  get structure(): Structure {
    return this.#text.structure.value;
  }

  /** Only while there is a tree. */
  get live(): LiveText {
    return this.#live as LiveText;
  }

  get #text(): NoteText {
    return this.#note.value as NoteText;
  }

  get #undoHistory(): UndoHistory {
    return this.#history as UndoHistory;
  }

  follow(): () => void {
    // The steps hold what was deleted from the text.
    const end = atEvents(
      (event) => isSameNode(this.node, event) && event.type.endsWith(".erased") && this.open(),
    );
    void this.open();
    return () => {
      end();
      this.#connection.abort();
      this.#ending.abort();
      this.done.value = []; // a notice may still offer an undo
    };
  }

  /** Connects to the text, again if the daemon holds another one. */
  async open(): Promise<void> {
    this.#connection.abort();
    this.#connection = new AbortController();
    const [{ signal }, { key }] = [this.#connection, this.node];
    batch(() => {
      this.#note.value = this.problem.value = null;
      this.done.value = this.undone.value = [];
    });
    const onEnd = (code: number) => {
      if (code === ENDS.deleted) {
        this.problem.value = new Problem(texts.thought.gone, 404);
      } else {
        void this.open();
      }
    };
    const opening = {
      space: this.space,
      key,
      title: () => this.node.label,
      isDendron: isDendron(this.node),
      signal,
      onEnd,
    };
    try {
      const live = await (abilities.outbox
        ? openKeptText(opening, abilities.outbox)
        : openText(opening));
      if (live !== null && !signal.aborted) {
        const note = new NoteText(live.text, emptyStructure(key, this.node.label));
        const history = borrowHistory(opening, docOf(live.text.toString()), signal);
        note.followOthers((splices) => {
          if (!signal.aborted) {
            history.follow(ChangeSet.of(splices, history.text.length, "\n"));
          }
        });
        this.#history = history;
        this.#live = live;
        this.#note.value = note;
        this.#showSteps();
      }
    } catch (error) {
      if (error instanceof Problem) {
        this.problem.value = error;
      } else if (!signal.aborted) {
        throw error;
      }
    }
  }

  setNode(node: VaultNode): void {
    if (node.label !== this.node.label) {
      this.#typedTitle.value = null;
      this.#note.peek()?.read(node.label);
    }
    this.node = node;
  }

  change(edits: readonly Edit[], typed = ""): Change | null {
    const [first] = edits;
    if (first?.op === "rename" && first.key === this.node.key) {
      return this.#record(edits, this.#setTitle(first.label));
    }
    const isOfRoot = first?.op === "link" && [first.key, first.to].includes(this.node.key);
    const rewrite = isOfRoot ? null : rewritten(this.structure, textEditsOf(this.structure, edits));
    if (rewrite !== null) {
      return this.#record(edits, this.#write(rewrite));
    }
    if (typed === "") {
      tell(words.notInMarkdown);
    } else {
      keepRefused(edits, { title: this.node.label, text: typed }, words.notInMarkdown);
    }
    return null;
  }

  /** Stores what was typed in a topic's text. Typing on is part of the step `begun`. */
  type(rewrite: Rewrite, begun: Change | null): Change {
    const [written, last] = [this.#write(rewrite), this.done.peek().at(-1)];
    const made = last === begun ? last.made : undefined;
    if (!last || !made || !("rewrite" in made) || made.rewrite.after !== rewrite.before) {
      return this.#record([], written);
    }
    const changes = made.rewrite.changes.compose(rewrite.changes);
    made.rewrite = { ...made.rewrite, after: rewrite.after, changes };
    this.#undoHistory.record(written.changes, null, true);
    this.#showSteps();
    return last;
  }

  async revert({ edits, inText, made }: Step): Promise<boolean> {
    const history = this.#undoHistory;
    const isKept = history.done.includes(inText) || history.undone.includes(inText); // not after an erasure
    const written = !isKept ? null : made ? this.#opposite(made) : this.#revertText(inText);
    if (written === null) {
      history.drop(inText);
    } else {
      const opposite = history.revert(inText, written.changes);
      this.#steps.set(opposite, { edits, inText: opposite, made: written.made });
    }
    this.#showSteps();
    return written !== null;
  }

  async attaching(note: Named, at: Position): Promise<Addition> {
    const name = await linkName(note, this.node);
    const shown = nameOf(note).replace(/[[\]|\s]+/g, " ");
    const label = name === shown ? `[[${name}]]` : `[[${name}|${shown}]]`;
    return { op: "add", key: freshKey(), label, ...at };
  }

  async textOf(key: string): Promise<string> {
    const entry = entryOf(this.structure, key);
    return entry ? textOfTopic(this.structure.text, entry) : "";
  }

  #opposite(made: Made): Written | null {
    if ("formerTitle" in made) {
      return this.#setTitle(made.formerTitle);
    }
    const rewrite = reverted(made.rewrite, this.structure);
    return rewrite && this.#write(rewrite, made.wasUnterminated);
  }

  #revertText({ changes }: TextStep): Written | null {
    if (changes.empty) {
      return null;
    }
    this.#text.apply(changes);
    return { changes, made: undefined };
  }

  #write(rewrite: Rewrite, isUnterminated?: boolean): Written {
    const made = { rewrite, wasUnterminated: this.#text.isUnterminated };
    return { made, changes: this.#text.write(rewrite, isUnterminated) };
  }

  #setTitle(label: string): Written {
    const changes = ChangeSet.empty(this.#undoHistory.text.length);
    return { changes, made: { formerTitle: this.#retitle(label) } };
  }

  #record(edits: readonly Edit[], { changes, made }: Written): Step {
    const step = { edits, made, inText: this.#undoHistory.record(changes, null) };
    this.#steps.set(step.inText, step);
    this.#showSteps();
    return step;
  }

  #showSteps(): void {
    const stepsOf = (steps: readonly TextStep[]) =>
      steps.flatMap(
        (inText) =>
          this.#steps.get(inText) ??
          (inText.changes.empty ? [] : { edits: [], inText, made: undefined }),
      );
    this.done.value = stepsOf(this.#undoHistory.done);
    this.undone.value = stepsOf(this.#undoHistory.undone);
  }

  /** Its file, and the links to it, follow. Returns the former title. */
  #retitle(label: string): string {
    const { node } = this;
    const former = this.#typedTitle.peek() ?? node.label;
    let isStored = false;
    this.#typedTitle.value = label;
    const store = async () => {
      await ask("POST /v1/nodes/{key}/relabel", { ...located(node), body: { label, links: true } });
      isStored = true;
    };
    void save({ title: former, text: label }, store).then(() => {
      if (!isStored) {
        this.#typedTitle.value = null;
      }
    });
    return former;
  }
}
