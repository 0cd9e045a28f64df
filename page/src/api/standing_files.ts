// Which attachments a device lacks.

import type { AttachmentCounts, SpaceStatus } from "./schema.ts";

/** Returns the most urgent reason why a device may not have all attachments, and how many it concerns. */
export function lackedFiles(device: { attachments?: AttachmentCounts } | undefined) {
  const counts = device?.attachments;
  const kind = (["missing", "skipped"] as const).find((each) => counts?.[each]);
  return counts && kind ? { kind, count: counts[kind] } : null;
}

/** Whether the `safe` of the others would promise too much: this device lacks attachments, or only a relay is safe. */
export function hasUnsyncedFiles(space: SpaceStatus | undefined): boolean {
  const { missing = 0, skipped = 0, only_there: onlyHere = 0 } = space?.attachments ?? {};
  return missing + skipped + onlyHere > 0 && !!space?.devices.some((each) => each.safe);
}
