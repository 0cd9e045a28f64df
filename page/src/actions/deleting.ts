// Deletes and erases a note together with the topics of its mind map.

import { ask } from "../api/client.ts";
import type { NodeRef } from "../api/space.ts";
import { goIn, leaveNote } from "../shell/route.ts";
import { tellUndoable } from "../shell/undo.ts";
import { texts } from "../texts/texts.ts";
import { confirmIfPosted } from "./asking.ts";
import { erasing } from "./erasing.ts";

export function deleteNote({ space, key }: NodeRef): Promise<void> {
  return confirmIfPosted(space, [key], async () => {
    await ask("POST /v1/tree/delete", { space, body: { keys: [key] } });
    leaveNote({ space, key });
    await tellUndoable(space, texts.several.deleted(1), () => goIn(space, "thought", key));
  });
}

export async function askToErase({ space, key }: NodeRef): Promise<void> {
  const { keys } = await ask("GET /v1/mind-maps/{key}/topics", { space, path: { key } });
  erasing.value = {
    space,
    what: "thoughts",
    keys: [key, ...keys],
    afterwards: () => leaveNote({ space, key }),
  };
}
