// Undoes what was put into the outbox, by further entries: a relay may have the first ones already.

import type { SpaceId } from "../api/space.ts";
import { link } from "./linking.ts";
import { add, type NewEntry, waitingFor } from "./outbox.ts";
import { broken } from "./wires.ts";

/** An entry, and the one that undoes it. Without that, the daemon's own undo does. */
export type Undoable = [NewEntry, NewEntry?];

/** What undoes each step. The number of a step is negative, unlike those of the daemon. */
const undoing: Undoable[][] = [];
let isLastInOutbox = false;

/** Stores entries that are undone together, and returns the number of their step. */
export async function addStep(space: SpaceId, step: readonly Undoable[]): Promise<number> {
  const stored = await add(
    space,
    step.map(([entry]) => entry),
  );
  const opposites = stored.map(({ key, label, number }, at): Undoable => {
    const [entry, opposite] = step[at] as Undoable;
    return opposite ? [opposite, entry] : [{ kind: "undo", key, label, undoes: number }];
  });
  isLastInOutbox = step.length > 0;
  return -undoing.push(opposites.reverse());
}

/** Notes that the daemon has made a change itself, which is now the one to undo. */
export function noteOtherChange(): void {
  isLastInOutbox = false;
}

/** Answers a request to `/v1/undo` if it is about a step of the outbox, also once there is a link. */
export function undoAnswer(
  space: SpaceId,
  { method, body }: RequestInit,
): Promise<Response> | null {
  if (method === "GET") {
    const answer = Response.json({ step: -undoing.length, first: [] });
    return isLastInOutbox ? Promise.resolve(answer) : null;
  }
  const step = undoing[-JSON.parse(body as string).step - 1];
  const isTaken = ([{ undoes }]: Undoable) =>
    undoes && !waitingFor(space).some(({ number }) => number === undoes);
  if (link.value === null && step?.some(isTaken)) {
    return Promise.reject(broken()); // the phone no longer has the notes as they were
  }
  return step ? addStep(space, step).then((redo) => Response.json({ redo })) : null;
}
