// Asks for the passphrase or the recovery phrase of a home whose daemon has no terminal.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { ask, type Problem } from "../api/client.ts";
import { setup } from "../api/setup.ts";
import { Labelled } from "../shell/field.tsx";
import { Headline } from "../shell/pieces.tsx";
import { Rings } from "../shell/rings.tsx";
import { texts } from "../texts/texts.ts";
import { Trouble, WordsField } from "./form.tsx";
import { differs, NewPassphrase, NOTHING_TYPED } from "./new_passphrase.tsx";
import { WORD_COUNT, wordsIn } from "./words.ts";

const { lifecycle: words, firstRun } = texts;

export function Unlock() {
  const [isKeyGone] = useState(setup.value?.key_sources[0] === "keyring");
  const [isForgotten, setForgotten] = useState(false);
  return (
    <main class="first-run">
      <Rings />
      {isKeyGone || isForgotten ? (
        <ByPhrase isKeyGone={isKeyGone} onBack={() => setForgotten(false)} />
      ) : (
        <ByPassphrase onForgotten={() => setForgotten(true)} />
      )}
    </main>
  );
}

function ByPassphrase({ onForgotten }: { onForgotten: () => void }) {
  const field = useRef<HTMLInputElement>(null);
  const [problem, setProblem] = useState<Problem | null>(null);
  const [isBusy, setBusy] = useState(false);
  useLayoutEffect(() => field.current?.focus(), []);
  const unlock = (event: Event) => {
    event.preventDefault();
    setProblem(null);
    setBusy(true);
    const body = { passphrase: field.current?.value ?? "" };
    ask("POST /v1/setup/unlock", { body }).catch((refusal: Problem) => {
      setProblem(refusal);
      setBusy(false);
      field.current?.select();
    });
  };
  return (
    <form class="way" onSubmit={unlock}>
      <Headline more={words.lockedHow}>{words.locked}</Headline>
      <Labelled name={firstRun.passphrase}>
        {(ids) => <input {...ids} ref={field} type="password" autoComplete="off" required />}
      </Labelled>
      <Trouble problem={problem} />
      <p class="way-buttons">
        <button type="submit" class="button button-main" disabled={isBusy} aria-busy={isBusy}>
          {words.unlock}
        </button>
        <button type="button" class="button" onClick={onForgotten}>
          {words.forgotten}
        </button>
      </p>
    </form>
  );
}

/** If the keyring has lost the key, it gets it back. Otherwise a new passphrase is set. */
function ByPhrase({ isKeyGone, onBack }: { isKeyGone: boolean; onBack: () => void }) {
  const [phrase, setPhrase] = useState("");
  const [typed, setTyped] = useState(NOTHING_TYPED);
  const [problem, setProblem] = useState<Problem | null>(null);
  const [isBusy, setBusy] = useState(false);
  const isComplete =
    wordsIn(phrase).length === WORD_COUNT && (isKeyGone || (typed.first !== "" && !differs(typed)));
  const reset = (event: Event) => {
    event.preventDefault();
    setProblem(null);
    setBusy(true);
    const body = { words: wordsIn(phrase).join(" "), passphrase: typed.first || null };
    ask("POST /v1/setup/reset", { body }).catch((refusal: Problem) => {
      setProblem(refusal);
      setBusy(false);
    });
  };
  return (
    <form class="way" onSubmit={reset}>
      <Headline more={isKeyGone ? words.keyGone : words.resetHow}>{words.locked}</Headline>
      <WordsField value={phrase} onText={setPhrase} />
      {!isKeyGone && <NewPassphrase typed={typed} onTyped={setTyped} />}
      <Trouble problem={problem} />
      <p class="way-buttons">
        <button
          type="submit"
          class="button button-main"
          disabled={isBusy || !isComplete}
          aria-busy={isBusy}
        >
          {words.unlock}
        </button>
        {!isKeyGone && (
          <button type="button" class="button" onClick={onBack}>
            {firstRun.back}
          </button>
        )}
      </p>
    </form>
  );
}
