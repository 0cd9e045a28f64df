// Writes a text for the round: a new thought, which is then told as any other.

import { useState } from "preact/hooks";
import { ask } from "../../api/client.ts";
import { bytesOf, MOST_TEXT_BYTES, oneLine } from "../../api/published_text.ts";
import type { CircleDocument, NodeDocument } from "../../api/schema.ts";
import { Field } from "../../shell/field.tsx";
import { useAttempt } from "../../shell/notice.tsx";
import { Tell } from "../tell.tsx";
import { words } from "./texts.ts";

export function AddText({ circle }: { circle: CircleDocument }) {
  const [typed, setTyped] = useState("");
  const [thought, setThought] = useState<NodeDocument | null>(null);
  const label = oneLine(typed);
  const size = bytesOf(label);
  const [isBusy, add] = useAttempt(async () => {
    setThought((await ask("POST /v1/thoughts", { body: { text: label } })).node);
    setTyped("");
  });
  const submit = (event: Event) => {
    event.preventDefault();
    void add();
  };
  const hint = size > MOST_TEXT_BYTES ? words.tooLong(size, MOST_TEXT_BYTES) : words.textMeans;
  return (
    <section>
      <h2 class="kind">{words.texts}</h2>
      <form class="guests-add" onSubmit={submit}>
        <Field name={words.newText} hint={hint} value={typed} onText={setTyped} />
        <button
          type="submit"
          class="button"
          disabled={size === 0 || size > MOST_TEXT_BYTES}
          aria-busy={isBusy}
        >
          {words.addText}
        </button>
      </form>
      {thought && <Tell node={thought} circle={circle} onClose={() => setThought(null)} />}
    </section>
  );
}
