// A mind map of nodes. Edits show at once, and are stored in the background.

import { batch, computed, type Signal, signal } from "@preact/signals";
import { type Answer, ask, Problem } from "../api/client.ts";
import type { DaemonEvent } from "../api/event_stream.ts";
import { atEvents } from "../api/events.ts";
import { paced } from "../api/pace.ts";
import { located, type SpaceId } from "../api/space.ts";
import { brightness } from "../shell/ember.tsx";
import { tell } from "../shell/notice.tsx";
import { save } from "../shell/saving.tsx";
import type { Change, EditableMap, Named } from "./editable_map.ts";
import { applied, type Edit, type Position } from "./edits.ts";
import { type Tree, topicOf, treeOf } from "./tree.ts";

/** The answers to an undo that would change nothing any more. */
const OUTDATED = [404, 409];

type MapDocument = Answer<"GET /v1/mind-maps/{key}">;

interface Step extends Change {
  /** Resolves to its undo step; to null if it changed nothing, or was refused. */
  step: Promise<number | null>;
  isStored: boolean;
}

export class StoredMap implements EditableMap {
  readonly document: Signal<MapDocument>;
  readonly problem = signal<Problem | null>(null);
  /** What `document` may not have yet. */
  readonly #pending = signal<readonly Step[]>([]);
  readonly #loaded = computed(() => treeFrom(this.document.value));
  readonly tree = computed(() => {
    const edits = this.#pending.value.flatMap((change) => change.edits);
    return applied(this.#loaded.value, edits);
  });
  readonly done = signal<readonly Step[]>([]);
  readonly undone = signal<readonly Step[]>([]);
  readonly #pace = paced(() => this.reload());
  #loading = new AbortController();
  /** An edit must not overtake an undo. */
  #undoing: Promise<unknown> = Promise.resolve();

  constructor(
    readonly space: SpaceId,
    readonly key: string,
    first: MapDocument,
  ) {
    this.document = signal(first);
  }

  follow(): () => void {
    const end = atEvents((event) => this.#concerns(event) && this.#pace.want());
    this.#pace.want(); // it may have changed since it was first read
    return () => {
      end();
      this.#pace.end();
      this.#loading.abort();
    };
  }

  #concerns({ type, key, from, to }: DaemonEvent): boolean {
    const topics = this.tree.peek()?.topics;
    const has = (each: string | undefined) => each === this.key || topics?.has(each ?? "");
    if (type.startsWith("edge.")) {
      return Boolean(has(from) || has(to));
    }
    // A node that returns from the trash is in no map yet.
    return type === "lost" || type.startsWith("node.") || (type === "pulse" && Boolean(has(key)));
  }

  async reload(): Promise<void> {
    this.#loading.abort();
    this.#loading = new AbortController();
    const { signal } = this.#loading;
    const included = new Set(this.#pending.peek().filter(({ isStored }) => isStored));
    try {
      const document = await ask("GET /v1/mind-maps/{key}", { ...located(this), signal });
      batch(() => {
        this.document.value = document;
        this.problem.value = null;
        this.#pending.value = this.#pending.peek().filter((change) => !included.has(change));
      });
    } catch (error) {
      if (error instanceof Problem) {
        this.problem.value = error;
      } else if (!signal.aborted) {
        throw error;
      }
    }
  }

  change(edits: readonly Edit[], typed: string): Change {
    const title = topicOf(this.tree.peek(), this.key).label;
    const request = this.#requestFor(edits);
    const undoing = this.#undoing;
    let step: number | null = null;
    const store = async () => {
      await undoing;
      try {
        step = await request();
        change.isStored = true;
      } catch (error) {
        if (typed !== "" || !(error instanceof Problem) || error.status === 0) {
          throw error;
        }
        tell(error.message);
      }
    };
    const stored = save({ title, text: typed }, store).then(() => {
      if (!change.isStored) {
        this.#pending.value = this.#pending.peek().filter((each) => each !== change);
      }
      this.#pace.want();
      return step;
    });
    const change: Step = { edits, step: stored, isStored: false };
    batch(() => {
      this.#pending.value = [...this.#pending.peek(), change];
      this.done.value = [...this.done.peek(), change];
      this.undone.value = [];
    });
    return change;
  }

  #requestFor(edits: readonly Edit[]): () => Promise<number | null> {
    const [first] = edits;
    if (first?.op === "rename" && this.tree.peek()?.topics.get(first.key)?.isNote) {
      // Its file, and the links to it, follow.
      const given = {
        space: this.space,
        path: { key: first.key },
        body: { label: first.label, links: true },
      };
      return async () => {
        await ask("POST /v1/nodes/{key}/relabel", given);
        return (await ask("GET /v1/undo", { space: this.space })).step;
      };
    }
    const given = {
      ...located(this),
      body: { edits: edits.map(withoutShownLabel) },
      headers: { "Idempotency-Key": crypto.randomUUID() },
    };
    return async () => (await ask("POST /v1/mind-maps/{key}/edits", given)).step;
  }

  /** Resolves when the daemon has all changes so far. */
  async stored(): Promise<void> {
    await Promise.all([this.#undoing, ...this.#pending.peek().map(({ step }) => step)]);
  }

  /** An undo is a step itself, whose undo is a redo. */
  async revert(change: Step): Promise<boolean> {
    const [from, to] = this.done.peek().includes(change)
      ? [this.done, this.undone]
      : [this.undone, this.done];
    const reverting = Promise.all([change.step, this.#undoing]).then(async ([step]) =>
      step === null
        ? null
        : ((await ask("POST /v1/undo", { space: this.space, body: { step, selective: true } }))
            .redo ?? null),
    );
    const opposite = { ...change, step: reverting.catch(() => null) };
    this.#undoing = opposite.step;
    from.value = from.peek().filter((each) => each !== change);
    to.value = [...to.peek(), opposite];
    try {
      await reverting;
    } catch (error) {
      to.value = to.peek().filter((each) => each !== opposite);
      if (error instanceof Problem && OUTDATED.includes(error.status)) {
        return false;
      }
      from.value = [...from.peek(), change];
      throw error;
    }
    await this.reload();
    return true;
  }

  async attaching({ key, label }: Named, at: Position): Promise<Edit> {
    return { op: "attach", key, label, ...at };
  }

  textOf(key: string): Promise<string> {
    return ask("GET /v1/nodes/{key}/body", { space: this.space, path: { key } });
  }
}

function withoutShownLabel(edit: Edit) {
  return edit.op === "attach"
    ? { op: edit.op, key: edit.key, parent: edit.parent, after: edit.after }
    : edit;
}

function treeFrom({ topics, links }: MapDocument): Tree {
  const listed = topics.map(({ key, label, parent, energy, has_body, is_note }) => ({
    key,
    label,
    parent,
    light: brightness(energy),
    hasText: has_body,
    isNote: is_note,
  }));
  const crossLinks = links.map((link) => ({ ...link, isRemovable: link.type === "related" }));
  return { ...treeOf(listed, crossLinks), isColoured: true };
}
