// A phone can get this app from a relay while its computer still runs 0.8.0 or 0.9.0.

import type { CircleDocument } from "./schema.ts";

const LATER_FIELDS = new Set(["whole", "with_whole_notes", "with_new", "declined"]);

/** Such a daemon has no whole notes, no posted folders and no list by arrival. */
export function isOfOlderDaemon(circle: CircleDocument): boolean {
  return circle.new_posts === undefined;
}

/** A daemon of 0.9.0 has no replies, no list of saved posts and no choice of names in links. */
export function hasReplies(circle: CircleDocument): boolean {
  return circle.new_replies !== undefined;
}

/** Returns a request without the fields that an older daemon would refuse. */
export function requestFor<Body>(circle: CircleDocument, body: Body): Body {
  const known = (name: string, value: unknown) => (LATER_FIELDS.has(name) ? undefined : value);
  return isOfOlderDaemon(circle) ? JSON.parse(JSON.stringify(body, known)) : body;
}
