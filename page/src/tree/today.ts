// Opens the note of today; the first time it is made from the template.

import { ask } from "../api/client.ts";
import { openNote } from "../shell/route.ts";
import { whereabouts } from "./whereabouts.ts";

export async function goToToday(space: string | null): Promise<void> {
  const here = whereabouts();
  const day = new Date(Date.now() + here.utc_offset * 60_000).toISOString().slice(0, 10);
  const note = await ask("POST /v1/daily-notes", { body: { day, ...here }, space });
  openNote({ space, key: note.key }, "!");
}
