// The switch for the start at login, on the welcome screen and in the settings.

import { useState } from "preact/hooks";
import { ask, type Problem } from "../api/client.ts";
import { useAnswer } from "../api/use_answer.ts";
import { ErrorLine } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";

const words = texts.lifecycle;

export function StartAtLogin({ hasPassphrase }: { hasPassphrase: boolean }) {
  const { value, problem } = useAnswer("GET /v1/autostart", {});
  const [chosen, setChosen] = useState<boolean | null>(null);
  const [refusal, setRefusal] = useState<Problem | null>(null);
  const choose = (enabled: boolean) => {
    setChosen(enabled);
    setRefusal(null);
    ask("PUT /v1/autostart", { body: { enabled } }).catch((error: Problem) => {
      setChosen(!enabled);
      setRefusal(error);
    });
  };
  return (
    <div class="start-at-login">
      <label class="notes-choice">
        <input
          type="checkbox"
          checked={chosen ?? value?.enabled ?? false}
          disabled={value === null}
          onChange={({ currentTarget }) => choose(currentTarget.checked)}
        />
        {words.startAtLogin}
      </label>
      {hasPassphrase && <p class="soft">{words.startsLocked}</p>}
      <ErrorLine problem={refusal ?? problem} />
    </div>
  );
}
