// What the person has on a topic: their notes, and the note that they saved from it.

import type { CircleTopicDocument } from "../../api/schema.ts";
import { nameOf } from "../../shell/reading.ts";
import { addressIn } from "../../shell/route.ts";
import { SaveAsNote } from "./saving.tsx";
import { words } from "./texts.ts";

export function OwnNotes({ circle, topic }: { circle: string; topic: CircleTopicDocument }) {
  const { key, notes, saved } = topic;
  return (
    <div class="topic-own">
      {notes.length > 0 && (
        <p>
          {words.yourNotes(notes.length)}{" "}
          {notes.map((note) => (
            <a key={note.key} href={addressIn(null, "thought", note.key)} dir="auto">
              {nameOf(note)}
            </a>
          ))}
        </p>
      )}
      <SaveAsNote circle={circle} topic={key} saved={saved} />
    </div>
  );
}
