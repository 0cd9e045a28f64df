// What the person is asked when notes are arranged. The dialogs are loaded when they are needed.

import { signal } from "@preact/signals";
import { ask } from "../api/client.ts";
import type { NodeDocument, ThoughtContent } from "../api/schema.ts";
import type { SpaceId, VaultNode } from "../api/space.ts";
import { opened } from "../shell/beside.ts";
import type { PostRequest, PostsByCircle } from "./asking.ts";

/** A folder, a file, or a thought without a file. A path begins with its source. */
export interface Arranged {
  space: SpaceId;
  /** Null for a folder. */
  key: string | null;
  /** Empty for a thought without a file. */
  path: string;
}

export type Arranging =
  | { what: "move"; items: readonly Arranged[]; afterwards?: () => void }
  | { what: "new"; space: SpaceId }
  | {
      what: "delete";
      items: readonly Arranged[];
      files: number;
      posts: PostsByCircle;
      run: () => Promise<void>;
    }
  /** Existing files are about to enter a shared space. */
  | {
      what: "files";
      space: string;
      count: number;
      means: readonly string[];
      run: () => Promise<unknown>;
    }
  | ({ what: "post" } & PostRequest)
  | { what: "share"; path: string }
  | { what: "invitation"; text: string; address: string }
  | { what: "space"; items: readonly Arranged[]; folder: Arranged }
  | { what: "rename"; item: Arranged }
  /** Without a folder, the person chooses one first. */
  | { what: "folder" | "note"; folder: Arranged | null };

export const arranging = signal<Arranging | null>(null);

/** Rows that are arranged together are all of one space, and there is at least one. */
export function spaceOfRows(items: readonly Arranged[]): SpaceId {
  return (items[0] as Arranged).space;
}

let lastPersonal: string | null = null;
opened.subscribe((note) => {
  lastPersonal = note?.space === null ? note.key : lastPersonal;
});

/**
 * Makes a note for which nobody chose a folder.
 * A vault may want it beside the last open note, but it never goes beside a shared one.
 */
export async function createNote(space: SpaceId, content: ThoughtContent): Promise<NodeDocument> {
  const body = { ...content, place: { beside: space === null ? lastPersonal : null } };
  return (await ask("POST /v1/thoughts", { space, body })).node;
}

/** Asks for the name of a new note, which goes to the place for new notes. */
export function askForNote(space: SpaceId): void {
  arranging.value = { what: "new", space };
}

/** Opens the field that takes any invitation. */
export function askForInvitation(text = "", address = ""): void {
  arranging.value = { what: "invitation", text, address };
}

export function askForFolder(): void {
  arranging.value = { what: "folder", folder: null };
}

/** Asks for the folder into which some nodes go. */
export function askToMove(nodes: readonly VaultNode[], afterwards?: () => void): void {
  const items = nodes.map(({ space, key, source }) => ({
    space,
    key,
    path: source ? `${source.name}/${source.item}` : "",
  }));
  arranging.value = { what: "move", items, ...(afterwards && { afterwards }) };
}
