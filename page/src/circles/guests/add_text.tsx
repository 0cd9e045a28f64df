// Publishes the statements of a round: one for each line that was typed or pasted.

import { useState } from "preact/hooks";
import { ask } from "../../api/client.ts";
import { lengthOf, oneLine } from "../../api/published_text.ts";
import type { CircleDocument } from "../../api/schema.ts";
import { CircleQuestion } from "../../opinions/question.tsx";
import { Readers } from "../../posting/tell.tsx";
import { Dialog } from "../../shell/dialogs.tsx";
import { useDraft } from "../../shell/drafts.ts";
import { Labelled } from "../../shell/field.tsx";
import { tell } from "../../shell/notice.tsx";
import { Button } from "../../shell/pieces.tsx";
import { texts } from "../../texts/texts.ts";
import { words } from "./texts.ts";

const MARKER = /^([-*•]|\d{1,3}[.)]) /;

function statementsIn(typed: string): string[] {
  const lines = typed.split("\n").map(oneLine).filter(Boolean);
  const isMarked = lines.length > 1 && lines.every((each) => MARKER.test(each));
  return [...new Set(isMarked ? lines.map((each) => each.replace(MARKER, "")) : lines)];
}

export function AddText({ circle }: { circle: CircleDocument }) {
  const [draft, setTyped] = useDraft(`statements for ${circle.id}`);
  const typed = draft ?? "";
  const [isAsking, setAsking] = useState(false);
  const statements = statementsIn(typed);
  const long = statements
    .map((each, at) => ({ ...lengthOf(each), at }))
    .find(({ size, most }) => size > most);
  const close = () => setAsking(false);
  const publish = async () => {
    const given = { path: { id: circle.id }, body: { texts: statements } };
    tell(words.posted((await ask("POST /v1/circles/{id}/posts", given)).texts.length));
    setTyped("");
    close();
  };
  return (
    <section>
      <h2 class="kind">{words.texts}</h2>
      <Labelled
        name={words.newText}
        hint={long ? words.tooLong(long.at + 1, long.size, long.most) : words.textMeans}
      >
        {(ids) => (
          <textarea
            {...ids}
            dir="auto"
            rows={4}
            value={typed}
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          />
        )}
      </Labelled>
      <Button
        disabled={statements.length === 0 || long !== undefined}
        onClick={() => setAsking(true)}
      >
        {words.addText}
      </Button>
      {isAsking && (
        <Dialog title={texts.tell.title(circle.name)} onClose={close}>
          <CircleQuestion circle={circle} />
          <ol>
            {statements.map((each) => (
              <li key={each} dir="auto">
                {each}
              </li>
            ))}
          </ol>
          <Readers circle={circle} />
          <div class="dialog-ways">
            <Button onClick={close}>{texts.tell.keepHere}</Button>
            <Button kind="others" onClick={publish}>
              {words.publishAll}
            </Button>
          </div>
        </Dialog>
      )}
    </section>
  );
}
