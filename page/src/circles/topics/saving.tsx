// Saves a topic or the whole map as a note, and adds later posts to that note.

import { ask } from "../../api/client.ts";
import type { SavedNoteDocument } from "../../api/schema.ts";
import { tell } from "../../shell/notice.tsx";
import { Button } from "../../shell/pieces.tsx";
import { addressIn, goIn } from "../../shell/route.ts";
import { words } from "./texts.ts";

interface SavingProps {
  circle: string;
  /** The key of the topic; null for the map. */
  topic: string | null;
  saved: SavedNoteDocument | null;
}

export function SaveAsNote({ circle, topic, saved }: SavingProps) {
  if (saved === null) {
    return (
      <Button onClick={async () => goIn(null, "thought", (await save(circle, topic)).key)}>
        {topic === null ? words.saveMap : words.save}
      </Button>
    );
  }
  return (
    <>
      <a href={addressIn(null, "thought", saved.key)}>
        {topic === null ? words.openSavedMap : words.openSaved}
      </a>
      <AddLaterPosts circle={circle} topic={topic} saved={saved} />
    </>
  );
}

export function AddLaterPosts({ circle, topic, saved }: SavingProps) {
  const add = async () => tell(words.added((await save(circle, topic)).added));
  return saved?.later_posts ? (
    <Button kind="others" onClick={add}>
      {words.addLater(saved.later_posts)}
    </Button>
  ) : null;
}

function save(id: string, key: string | null) {
  return key === null
    ? ask("POST /v1/circles/{id}/map/note", { path: { id } })
    : ask("POST /v1/circles/{id}/topics/{key}/note", { path: { id, key } });
}
