// Puts an unseen change into words.

import type { MentionDocument, UnseenChange } from "../api/schema.ts";
import { texts } from "../texts/texts.ts";

/** Returns the path in the shared folder, after the former one if it was renamed. */
export function pathOf({ former_name, source, label }: UnseenChange): string {
  const names = [former_name, source?.item ?? label].filter((each) => each !== null);
  return names.map((each) => each.replace(/\.md$/i, "")).join(" → ");
}

export function membersOf({ members, certain }: UnseenChange): string {
  return members.join(certain ? ", " : texts.changes.or);
}

/** Returns a line without the marks of a quote or list, and without a comment's signature. */
export function lineOf({ line }: MentionDocument): string {
  return line.replace(/^[\s>]*(?:[-*+]\s+)?(?:\*\*.+?\*\*[^:]{0,20}:\s*)?/, "");
}
