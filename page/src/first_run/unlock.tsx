// Asks for the passphrase of a home whose daemon has no terminal.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { ask, type Problem } from "../api/client.ts";
import { Labelled } from "../shell/field.tsx";
import { Headline } from "../shell/pieces.tsx";
import { Rings } from "../shell/rings.tsx";
import { texts } from "../texts/texts.ts";
import { Trouble } from "./form.tsx";

const { lifecycle: words, firstRun } = texts;

export function Unlock() {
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
    <main class="first-run">
      <Rings />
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
        </p>
      </form>
    </main>
  );
}
