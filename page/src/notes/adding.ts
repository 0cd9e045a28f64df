// Keeps the files of a folder from entering a shared space unasked.

import { arranging } from "../actions/arranging.ts";
import { ask } from "../api/client.ts";
import type { SpaceId } from "../api/space.ts";
import { words } from "./texts.ts";

/** Calls `add` at once, or after a question if the members of a space would get existing files. */
export async function confirmIfShared(
  space: SpaceId,
  folder: string,
  add: (sharesExisting: boolean) => Promise<void>,
): Promise<void> {
  const found =
    space && (await ask("POST /v1/notes-folders/preview", { space, body: { path: folder } }));
  if (space && found && found.files > 0) {
    const means = [found.path, words.folders.becomeShared];
    arranging.value = { what: "files", space, count: found.files, means, run: () => add(true) };
  } else {
    await add(false);
  }
}
