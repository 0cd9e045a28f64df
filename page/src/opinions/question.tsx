// A circle's question and description, and the fields in which a founder writes them.

import { useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { ask } from "../api/client.ts";
import type { CircleDocument } from "../api/schema.ts";
import { Form } from "../shell/dialogs.tsx";
import { Field, Labelled, PRIVATE } from "../shell/field.tsx";
import { Button } from "../shell/pieces.tsx";
import { Description } from "./description.tsx";
import { moderation as words } from "./moderation_texts.ts";

export interface Asked {
  question: string;
  description: string;
}

/** Whether this person can make a founder's decisions here. */
export function canModerate({ is_admin, state }: CircleDocument): boolean {
  return abilities.canAdminister && is_admin && state === "active";
}

/** For a dialog in which somebody publishes or votes. */
export function CircleQuestion({ circle }: { circle: CircleDocument }) {
  return (
    <>
      {circle.question && (
        <p class="circle-question" dir="auto">
          {circle.question}
        </p>
      )}
      <Description text={circle.description ?? ""} words={words} />
    </>
  );
}

/** What stands below the headline of a circle. */
export function AboutCircle({ circle }: { circle: CircleDocument }) {
  const { id, question = "", description = "" } = circle;
  const [draft, setDraft] = useState<Asked | null>(null);
  return (
    <div class="circle-about">
      <Description text={description} words={words} />
      {canModerate(circle) && (
        <Button kind="text" onClick={() => setDraft({ question, description })}>
          {question ? words.changeQuestion : words.setQuestion}
        </Button>
      )}
      {draft && (
        <Form
          title={words.questionTitle}
          action={words.save}
          canSend
          onSend={() => ask("PUT /v1/circles/{id}/question", { path: { id }, body: draft })}
          onClose={() => setDraft(null)}
        >
          <QuestionFields asked={draft} onChange={setDraft} />
        </Form>
      )}
    </div>
  );
}

interface QuestionFieldsProps {
  asked: Asked;
  onChange: (asked: Asked) => void;
}

export function QuestionFields({ asked, onChange }: QuestionFieldsProps) {
  return (
    <>
      <Field
        name={words.question}
        hint={words.questionMeans}
        value={asked.question}
        onText={(question) => onChange({ ...asked, question })}
      />
      <Labelled name={words.description}>
        {(ids) => (
          <textarea
            {...ids}
            {...PRIVATE}
            class="circle-description"
            dir="auto"
            rows={3}
            value={asked.description}
            onInput={(event) => onChange({ ...asked, description: event.currentTarget.value })}
          />
        )}
      </Labelled>
    </>
  );
}
