// What a person has chosen in the preview of many posts, and the request that follows from it.

import type { Extent } from "../actions/asking.ts";
import type { NoteOrHeading, NotePostItem, NotePreviewItem } from "../api/schema.ts";

export const MOST_EXCERPT_BYTES = 2000;

/** How much of each note is posted. */
export const EXTENTS = ["title", "beginning", "whole"] as const satisfies Extent[];

/** Ticks and edited excerpts, by the `idOf` their rows. */
export interface Choices {
  ticks: ReadonlyMap<string, boolean>;
  edits: ReadonlyMap<string, string>;
}

/** No key has a line break. */
export function idOf({ key, heading }: NotePreviewItem): string {
  return heading === null ? key : `${key}\n${heading}`;
}

export function canPost({ reason }: NotePreviewItem): boolean {
  return reason !== "too_long" && reason !== "not_one_line";
}

export function isTicked(row: NotePreviewItem, { ticks }: Choices): boolean {
  return canPost(row) && (ticks.get(idOf(row)) ?? row.reason === null);
}

/** Unticks the headings of an unticked note, and the note of an unticked heading, unless they were ticked. */
export function withInheritedTicks(choices: Choices, rows: readonly NotePreviewItem[]): Choices {
  const unticked = rowsWith(choices.ticks, false);
  const notes = new Set(unticked.flatMap(({ key, heading }) => (heading === null ? key : [])));
  const parents = new Set(unticked.flatMap(({ key, heading }) => (heading === null ? [] : key)));
  const heirs = rows
    .filter((row) => (row.heading === null ? parents : notes).has(row.key))
    .filter((row) => !choices.ticks.has(idOf(row)))
    .map((row) => [idOf(row), false] as const);
  return heirs.length > 0 ? { ...choices, ticks: new Map([...choices.ticks, ...heirs]) } : choices;
}

/** Returns the excerpt that a row shows; null if it sends the title alone. */
export function excerptOf(row: NotePreviewItem, { edits }: Choices): string | null {
  return edits.get(idOf(row)) ?? row.excerpt;
}

/** Returns the whole note that a row shows and sends, if any. */
export function wholeOf(row: NotePreviewItem, extent: Extent): string | null {
  return extent === "whole" ? (row.whole ?? null) : null;
}

/** Whether sending a row changes the words of a post, which ends the votes on it. */
export function isReworded(row: NotePreviewItem, excerpt: string | null, extent: Extent): boolean {
  return (
    row.posted_id !== null &&
    (row.title !== row.posted_title ||
      (excerpt ?? "") !== (row.posted_excerpt ?? "") ||
      (extent === "whole" ? row.whole_changed : row.posted_whole))
  );
}

/** Whether the person has unticked a posted row. One that starts unticked stays posted. */
export function isTakenBack(row: NotePreviewItem, { ticks }: Choices): boolean {
  return row.posted_id !== null && ticks.get(idOf(row)) === false;
}

/** Returns the most that members already have of more than half of the rows. */
export function postedExtent(rows: readonly NotePreviewItem[]): Extent {
  const most = (has: (row: NotePreviewItem) => boolean) =>
    2 * rows.filter(has).length > rows.length;
  if (most((row) => row.posted_whole)) {
    return "whole";
  }
  return most((row) => row.posted_excerpt !== null) ? "beginning" : "title";
}

export function bytesOf(text: string): number {
  return new TextEncoder().encode(text).length;
}

/** Returns the rows that the person has ticked, or those that they have unticked. */
export function rowsWith(ticks: Choices["ticks"], tick: boolean): NoteOrHeading[] {
  return [...ticks]
    .filter(([, each]) => each === tick)
    .map(([id]) => {
      const [key = "", heading = null] = id.split("\n");
      return { key, heading };
    });
}

/** Returns exactly what a row shows, to be sent. */
export function itemOf(row: NotePreviewItem, choices: Choices, extent: Extent): NotePostItem {
  const { key, heading, title, parent, links, digest } = row;
  if (extent === "title") {
    return {
      key,
      heading,
      title,
      excerpt: null,
      whole: null,
      parent: null,
      links: null,
      digest: null,
    };
  }
  const named = (post: NotePreviewItem["links"][number]) => ({
    key: post.key ?? "",
    heading: post.heading,
  });
  return {
    key,
    heading,
    title,
    excerpt: excerptOf(row, choices),
    whole: wholeOf(row, extent),
    parent: parent && named(parent),
    links: links.map(named),
    digest,
  };
}

/** Whether some texts have all words that were typed. */
export function hasWords(typed: string, ...shown: (string | null)[]): boolean {
  const text = shown.join("\n").toLowerCase();
  return typed
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word));
}
