// Deletes and erases a note together with the topics of its mind map.

import { ask } from "../api/client.ts";
import { erasing } from "../erasing/erasing.ts";
import { confirmIfPosted } from "../posting/asking.ts";
import { go, leaveNote } from "../shell/route.ts";
import { tellUndoable } from "../shell/undo.ts";
import { texts } from "../texts/texts.ts";

export function deleteNote(key: string): Promise<void> {
  return confirmIfPosted([key], async () => {
    await ask("POST /v1/tree/delete", { body: { keys: [key] } });
    leaveNote(key);
    await tellUndoable(texts.several.deleted(1), () => go("thought", key));
  });
}

export async function askToErase(key: string): Promise<void> {
  const { keys } = await ask("GET /v1/mind-maps/{key}/topics", { path: { key } });
  erasing.value = { what: "thoughts", keys: [key, ...keys], afterwards: () => leaveNote(key) };
}
