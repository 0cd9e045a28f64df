// A mind map that is the text of one note.

import { batch, computed, signal } from "@preact/signals";
import { abilities } from "../../api/abilities.ts";
import { ask, isReachable, Problem } from "../../api/client.ts";
import { atEvents } from "../../api/events.ts";
import type { NodeDocument } from "../../api/schema.ts";
import { isDendron } from "../../editor/dendron.ts";
import { openKeptText } from "../../editor/kept_text.ts";
import { ENDS, openText } from "../../editor/live_text.ts";
import { tell } from "../../shell/notice.tsx";
import { nameOf } from "../../shell/reading.ts";
import { keepRefused, save } from "../../shell/saving.tsx";
import { texts } from "../../texts/texts.ts";
import { linkName } from "../../thought/linking.ts";
import type { Change, EditableMap, Named } from "../editable_map.ts";
import type { Edit, Position } from "../edits.ts";
import { words } from "../texts.ts";
import { freshKey } from "./identity.ts";
import { Labels } from "./labels.ts";
import { emptyStructure, NoteText } from "./note_text.ts";
import { treeOfNote } from "./note_tree.ts";
import { textOfTopic } from "./passages.ts";
import { reverted } from "./reverting.ts";
import { entryOf, type Rewrite, rewritten } from "./rewriting.ts";
import type { Structure } from "./structure.ts";
import { type Addition, textEditsOf } from "./text_edits.ts";

const MOST_STEPS = 200;

type Step = Change & ({ rewrite: Rewrite; wasUnterminated: boolean } | { formerTitle: string });

export class NoteMap implements EditableMap {
  readonly problem = signal<Problem | null>(null);
  readonly done = signal<readonly Step[]>([]);
  readonly undone = signal<readonly Step[]>([]);
  readonly #note = signal<NoteText | null>(null);
  /** A title that the daemon does not have yet. */
  readonly #typedTitle = signal<string | null>(null);
  readonly #ending = new AbortController();
  #connection = new AbortController();
  readonly labels: Labels;
  readonly tree = computed(() => {
    const structure = this.#note.value?.structure.value;
    return structure ? treeOfNote(structure, this.#typedTitle.value, this.labels) : null;
  });

  constructor(private node: NodeDocument) {
    this.labels = new Labels(node.key, isDendron(node), this.#ending.signal);
  }

  /** Only while there is a tree. */
  get structure(): Structure {
    return this.#text.structure.value;
  }

  get #text(): NoteText {
    return this.#note.value as NoteText;
  }

  follow(): () => void {
    // The steps hold what was deleted from the text.
    const end = atEvents(
      ({ key, type }) => key === this.node.key && type.endsWith(".erased") && this.open(),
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
        this.#note.value = new NoteText(live.text, emptyStructure(key, this.node.label));
      }
    } catch (error) {
      if (error instanceof Problem) {
        this.problem.value = error;
      } else if (!signal.aborted) {
        throw error;
      }
    }
  }

  setNode(node: NodeDocument): void {
    if (node.label !== this.node.label) {
      this.#typedTitle.value = null;
      this.#note.peek()?.read(node.label);
    }
    this.node = node;
  }

  change(edits: readonly Edit[], typed = ""): Change | null {
    const [first] = edits;
    if (first?.op === "rename" && first.key === this.node.key) {
      return this.#record({ edits, formerTitle: this.#retitle(first.label) });
    }
    const isOfRoot = first?.op === "link" && [first.key, first.to].includes(this.node.key);
    const rewrite = isOfRoot ? null : rewritten(this.structure, textEditsOf(this.structure, edits));
    if (rewrite !== null) {
      return this.#record(this.#write(edits, rewrite));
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
    const [step, last] = [this.#write([], rewrite), this.done.peek().at(-1)];
    if (last !== begun || !("rewrite" in last) || last.rewrite.after !== rewrite.before) {
      return this.#record(step);
    }
    const changes = last.rewrite.changes.compose(rewrite.changes);
    last.rewrite = { ...last.rewrite, after: rewrite.after, changes };
    this.undone.value = [];
    return last;
  }

  async revert(step: Step): Promise<boolean> {
    const [from, to] = this.done.peek().includes(step)
      ? [this.done, this.undone]
      : [this.undone, this.done];
    from.value = from.peek().filter((each) => each !== step);
    const opposite = this.#opposite(step);
    to.value = opposite ? [...to.peek(), opposite] : to.peek();
    return opposite !== null;
  }

  async attaching(note: Named, at: Position): Promise<Addition> {
    const name = await linkName(note, this.node.key);
    const shown = nameOf(note).replace(/[[\]|\s]+/g, " ");
    const label = name === shown ? `[[${name}]]` : `[[${name}|${shown}]]`;
    return { op: "add", key: freshKey(), label, ...at };
  }

  async textOf(key: string): Promise<string> {
    const entry = entryOf(this.structure, key);
    return entry ? textOfTopic(this.structure.text, entry) : "";
  }

  #opposite(step: Step): Step | null {
    if ("formerTitle" in step) {
      return { ...step, formerTitle: this.#retitle(step.formerTitle) };
    }
    const rewrite = reverted(step.rewrite, this.structure);
    return rewrite && this.#write(step.edits, rewrite, step.wasUnterminated);
  }

  #write(edits: readonly Edit[], rewrite: Rewrite, isUnterminated?: boolean): Step {
    const step = { edits, rewrite, wasUnterminated: this.#text.isUnterminated };
    this.#text.write(rewrite, isUnterminated);
    return step;
  }

  #record(step: Step): Step {
    this.done.value = [...this.done.peek(), step].slice(-MOST_STEPS);
    this.undone.value = [];
    return step;
  }

  /** Its file, and the links to it, follow. Returns the former title. */
  #retitle(label: string): string {
    const { node } = this;
    const former = this.#typedTitle.peek() ?? node.label;
    const { outbox } = abilities;
    let isStored = false;
    this.#typedTitle.value = label;
    const store = async () => {
      await (outbox && (!isReachable.value || outbox.isOnlyHere(node.key))
        ? outbox.change(node, { label })
        : ask("POST /v1/nodes/{key}/relabel", {
            path: { key: node.key },
            body: { label, links: true },
          }));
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
