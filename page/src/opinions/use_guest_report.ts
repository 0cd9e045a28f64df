// The report with guests' votes, where this person may see it.

import { ask } from "../api/client.ts";
import type { CircleDocument, GuestReport } from "../api/schema.ts";
import { useReading } from "../api/use_answer.ts";
import { changesCircles } from "./changes.ts";

/** Returns null without guests, if the report is private, and while the relay is away. */
export function useGuestReport({ id, shows_guest_votes }: CircleDocument): GuestReport | null {
  const read = async (signal: AbortSignal) =>
    shows_guest_votes ? ask("GET /v1/circles/{id}/guests/report", { path: { id }, signal }) : null;
  return useReading(`${id} ${shows_guest_votes}`, read, changesCircles).value;
}
