// What somebody has written in this tab, and the daemon has not stored yet.
//
// It is kept in memory alone: a browser's storage is not encrypted.

import { computed, signal } from "@preact/signals";

/** Something that would be lost if the tab were closed now. */
export interface Unsaved {
  /** The title of the thought that it belongs to. */
  title: string;
  /** The words themselves, or the name of a file. */
  text: string;
  /** A file, which can be saved to the disk instead. */
  file?: File;
  /** Why the daemon will never take it, if this is so. */
  refusal?: string;
}

/** What waits for longer than saving takes, by whoever keeps it. */
export const unsaved = signal<ReadonlyMap<object, Unsaved>>(new Map());

/** Whether something is not saved. Nothing may be called safe meanwhile. */
export const hasUnsaved = computed(() => unsaved.value.size > 0);
