// Opens the note of a day without a daemon, as that would have made it.

import type { ComingDailyNotes, NodeDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { canEdit } from "../api/spaces.ts";
import { nameOf } from "../shell/reading.ts";
import { COMING_DAYS, keptAnswer } from "./kept.ts";
import { newKey } from "./new_keys.ts";
import { shownNotes } from "./offline.ts";
import { add } from "./outbox.ts";

/** Returns the kept note of a day, or else puts it into the outbox; undefined for a reader. */
export async function dailyNote(space: SpaceId, day: string): Promise<NodeDocument | undefined> {
  const kept = await (await keptAnswer(space, COMING_DAYS))?.text();
  const { items }: ComingDailyNotes = JSON.parse(kept ?? '{"items": []}');
  const coming = items.find((each) => each.day === day);
  const nodes = [...(await shownNotes(space)).values()].map(({ node }) => node);
  const isAtPath = ({ source }: NodeDocument) =>
    source && source.name === coming?.source?.name && source.item === coming.source.item;
  const found = nodes
    .filter(({ type }) => type !== "placeholder")
    .find((node) => (coming ? node.key === coming.key || isAtPath(node) : nameOf(node) === day));
  if (found || !canEdit(space)) {
    return found;
  }
  const key = coming?.key ?? newKey("", crypto.getRandomValues(new Uint8Array(5)));
  const { name = day, text = null, body = "", metadata = {}, source = null } = coming ?? {};
  const prepared = text === null ? {} : { name, text };
  const shown = { body, metadata, ...(source && { source }) };
  await add(space, [{ kind: "daily", key, label: name, day, ...prepared, shown }]);
  return (await shownNotes(space)).get(key)?.node;
}
