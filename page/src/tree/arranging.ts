// What the person is asked when notes are arranged. The dialogs are loaded when they are needed.

import { effect } from "@preact/signals";
import { ask } from "../api/client.ts";
import type { NodeDocument, ThoughtContent } from "../api/schema.ts";
import { signalInSpace } from "../api/space.ts";
import type { PostRequest, PostsByCircle } from "../posting/asking.ts";
import { opened } from "../shell/beside.ts";
import type { Space } from "../spaces/current.ts";
import { isInSharedFolder, spaceOfNew } from "../spaces/new_notes.ts";

/** A folder, a file, or a thought without a file. A path begins with its source. */
export interface Arranged {
  /** Null for a folder. */
  key: string | null;
  /** Empty for a thought without a file. */
  path: string;
}

export type Arranging =
  | { what: "move"; items: readonly Arranged[]; afterwards?: () => void }
  | { what: "new" }
  | {
      what: "delete";
      items: readonly Arranged[];
      files: number;
      posts: PostsByCircle;
      run: () => Promise<void>;
    }
  | { what: "place"; source: string }
  | ({ what: "post" } & PostRequest)
  | { what: "share"; path: string }
  | { what: "space"; paths: readonly string[]; to: Space }
  | { what: "rename"; item: Arranged }
  /** Without a folder, the person chooses one first. */
  | { what: "folder" | "note"; folder: string | null };

export const arranging = signalInSpace<Arranging | null>(null);

const lastOpened = signalInSpace<string | null>(null);
effect(() => {
  lastOpened.value = opened.value?.key ?? lastOpened.peek();
});

/**
 * Makes a note for which nobody chose a folder, in `spaceOfNew`.
 * A vault may want it beside the last open note, but it never goes beside a shared one.
 */
export async function createNote(content: ThoughtContent): Promise<NodeDocument> {
  const place = { beside: isInSharedFolder.value ? null : lastOpened.value };
  const body = { ...content, place };
  return (await ask("POST /v1/thoughts", { body, space: spaceOfNew.value })).node;
}

/** Asks for the name of a new note, which goes to the place for new notes. */
export function askForNote(): void {
  arranging.value = { what: "new" };
}

export function askForFolder(): void {
  arranging.value = { what: "folder", folder: null };
}

/** Asks for the folder into which some nodes go. */
export function askToMove(nodes: readonly NodeDocument[], afterwards?: () => void): void {
  const items = nodes.map(({ key, source }) => ({
    key,
    path: source ? `${source.name}/${source.item}` : "",
  }));
  arranging.value = { what: "move", items, ...(afterwards && { afterwards }) };
}
