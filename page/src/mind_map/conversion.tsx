// Says what a note cannot hold of a map of nodes, and then converts that.

import { ask } from "../api/client.ts";
import type { NodeRef } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Form } from "../shell/dialogs.tsx";
import { ErrorLine } from "../shell/pieces.tsx";
import { tellUndoable } from "../shell/undo.ts";
import { words as mapWords } from "./texts.ts";

const words = mapWords.convert;
const ROUTE = "POST /v1/mind-maps/{key}/convert";

interface ConversionProps {
  of: NodeRef;
  /** Gets the key of the note, and after an undo that of the map. */
  onDone: (key: string) => void;
  onClose: () => void;
}

export function Conversion({ of: { space, key }, onDone, onClose }: ConversionProps) {
  const { value, problem } = useAnswer(ROUTE, { space, path: { key }, body: { dry_run: true } });
  const convert = async () => {
    onDone((await ask(ROUTE, { space, path: { key }, body: {} })).key);
    await tellUndoable(space, words.done, () => onDone(key));
  };
  const remarks = value && [
    words.topics(value.topics),
    value.notes > 0 && words.notes(value.notes),
    value.lost_properties.length > 0 && words.properties(value.lost_properties.join(", ")),
    value.lost_links > 0 && words.links(value.lost_links),
    value.structured_texts > 0 && words.texts,
  ];
  return (
    <Form
      title={words.title}
      action={words.action}
      canSend={value !== null}
      onSend={convert}
      onClose={onClose}
    >
      <ErrorLine problem={problem} />
      {remarks?.map(
        (each) =>
          each && (
            <p key={each} class="soft">
              {each}
            </p>
          ),
      )}
    </Form>
  );
}
