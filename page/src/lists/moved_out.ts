// Says who has moved a note out of a shared space.

import type { TrashedDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { spaceWith } from "../api/spaces.ts";
import { texts } from "../texts/texts.ts";

/** Returns a sentence on a note in the trash; it is empty unless the note was moved out. */
export function movedOutText(space: SpaceId, trashed: TrashedDocument | null): string {
  if (!trashed?.is_moved_out) {
    return "";
  }
  const mover = spaceWith(space)?.members.find(({ devices }) =>
    devices.some(({ id }) => id === trashed.node.changed_by),
  );
  return mover?.is_me ? texts.trash.youMovedOut : texts.trash.movedOutBy(mover?.name ?? "");
}
