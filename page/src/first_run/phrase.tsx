// Shows the recovery phrase that was put off, and asks for three of its words.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import { phraseRequest } from "../api/phrase_request.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { tell, useAttempt } from "../shell/notice.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";

const words = texts.firstRun;
const { settings } = texts;

const putOff = () => phraseRequest.value?.close(false);

export function PhraseDialog() {
  const { value: shown, problem } = useAnswer("POST /v1/recovery-phrase/show", {});
  const [isWritten, setWritten] = useState(false);
  if (shown && isWritten) {
    return <Answers asked={shown.asked} onBack={() => setWritten(false)} />;
  }
  return (
    <Dialog title={texts.sidebar.phrase} onClose={putOff}>
      <div class="words">
        <p class="soft">{settings.whyPhrase}</p>
        <ErrorLine problem={problem} />
        {shown && (
          <ol>
            {shown.words.map((word, index) => (
              <li key={index}>{word}</li>
            ))}
          </ol>
        )}
        <p class="words-purpose">{words.purpose}</p>
        <div class="dialog-ways">
          <Button onClick={putOff}>{settings.later}</Button>
          <Button disabled={!shown} onClick={() => print()}>
            {words.print}
          </Button>
          <Button kind="main" disabled={!shown} onClick={() => setWritten(true)}>
            {words.written}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}

function Answers({ asked, onBack }: { asked: readonly number[]; onBack: () => void }) {
  const [answers, setAnswers] = useState(asked.map(() => ""));
  const [isBusy, confirm] = useAttempt(async () => {
    await ask("POST /v1/recovery-phrase/confirm", { body: { answers } });
    phraseRequest.value?.close(true);
    tell(settings.phraseConfirmed);
  });
  const submit = (event: Event) => {
    event.preventDefault();
    void confirm();
  };
  return (
    <Dialog title={words.three} onClose={putOff}>
      <form onSubmit={submit}>
        <p class="soft">{words.threeWhy}</p>
        <div class="answers">
          {asked.map((number, at) => (
            <Field
              key={number}
              name={words.wordNumber(number)}
              value={answers[at] ?? ""}
              onText={(text) => setAnswers(answers.with(at, text))}
            />
          ))}
        </div>
        <div class="dialog-ways">
          <Button onClick={onBack}>{words.back}</Button>
          <button
            type="submit"
            class="button button-main"
            disabled={answers.some((each) => each.trim() === "")}
            aria-busy={isBusy}
          >
            {words.begin}
          </button>
        </div>
      </form>
    </Dialog>
  );
}
