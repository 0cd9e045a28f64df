// Saves a post, a topic or the whole map as a note, and updates that note.

import { ask } from "../../api/client.ts";
import type { CircleDocument, SavedNoteDocument, SavedPostDocument } from "../../api/schema.ts";
import { useReading } from "../../api/use_answer.ts";
import { tell } from "../../shell/notice.tsx";
import { Button } from "../../shell/pieces.tsx";
import { addressIn, goIn } from "../../shell/route.ts";
import { changesTopics } from "./changes.ts";
import { words } from "./texts.ts";

interface SavingProps {
  circle: string;
  /** The key of the topic; null for the map. */
  topic?: string | null;
  /** In place of a topic: the key of a post. */
  post?: string;
  saved: SavedNoteDocument | null;
}

export function SaveAsNote(given: SavingProps) {
  const { topic, saved } = given;
  if (saved === null) {
    return (
      <Button onClick={async () => goIn(null, "thought", (await save(given)).key)}>
        {topic === null ? words.saveMap : words.save}
      </Button>
    );
  }
  return (
    <>
      <a href={addressIn(null, "thought", saved.key)}>
        {topic === null ? words.openSavedMap : words.openSaved}
      </a>
      <AddLaterPosts {...given} />
    </>
  );
}

export function AddLaterPosts(given: SavingProps) {
  const { saved } = given;
  const add = async () => {
    const { added } = await save(given);
    tell(saved?.updated_posts ? words.noteUpdated : words.added(added));
  };
  return saved?.later_posts ? (
    <Button kind="others" onClick={add}>
      {saved.updated_posts ? words.updateSaved : words.addLater(saved.later_posts)}
    </Button>
  ) : null;
}

export function useSavedPosts(circle: CircleDocument): SavedPostDocument[] {
  const { id } = circle;
  const read = async (signal: AbortSignal) =>
    (await ask("GET /v1/circles/{id}/saved-posts", { path: { id }, signal })).items;
  return useReading(id, read, changesTopics).value ?? [];
}

function save({ circle: id, topic: key = null, post }: SavingProps) {
  if (post !== undefined) {
    return ask("POST /v1/circles/{id}/posts/{post}/note", { path: { id, post } });
  }
  return key === null
    ? ask("POST /v1/circles/{id}/map/note", { path: { id } })
    : ask("POST /v1/circles/{id}/topics/{key}/note", { path: { id, key } });
}
