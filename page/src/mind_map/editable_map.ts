// What the editor needs of a mind map, whether that is a tree of nodes or one note.

import type { ReadonlySignal } from "@preact/signals";
import type { Problem } from "../api/client.ts";
import type { SpaceId } from "../api/space.ts";
import type { Edit, Position } from "./edits.ts";
import type { Tree } from "./tree.ts";

/** Edits that are stored and undone together. */
export interface Change {
  edits: readonly Edit[];
}

export interface Named {
  key: string;
  label: string;
}

export interface EditableMap {
  readonly space: SpaceId;
  /** Null until it is loaded. It has each change at once. */
  readonly tree: ReadonlySignal<Tree | null>;
  readonly problem: ReadonlySignal<Problem | null>;
  /** What can be undone, and what can be redone; the newest last. */
  readonly done: ReadonlySignal<readonly Change[]>;
  readonly undone: ReadonlySignal<readonly Change[]>;
  /** How a label says that a new line begins, if it can. */
  readonly lineBreak?: string;
  /** Whether its screen stores pasted files. */
  readonly takesFiles?: boolean;
  /** Loads the map, and follows its changes. Returns how to end this. */
  follow(): () => void;
  /** Returns null if it is refused at once. `typed` is what the person would lose by a refusal. */
  change(edits: readonly Edit[], typed: string): Change | null;
  /** Undoes a change, or redoes one. Resolves to false if others have changed the same topics. */
  revert(change: Change): Promise<boolean>;
  /** Returns the edit that brings a note into the map. */
  attaching(note: Named, at: Position): Promise<Edit>;
  textOf(key: string): Promise<string>;
}
