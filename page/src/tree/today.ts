// Opens the note of today; the first time it is made from the template.

import { ask } from "../api/client.ts";
import { openNote } from "../shell/route.ts";
import { localDay, whereabouts } from "./whereabouts.ts";

export async function goToToday(space: string | null): Promise<void> {
  const note = await ask("POST /v1/daily-notes", { body: { day: localDay(), ...whereabouts() }, space });
  openNote({ space, key: note.key }, "!");
}
