// When Fractality runs: the start at login, and quitting.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import { useAnswer } from "../api/use_answer.ts";
import { StartAtLogin } from "../first_run/start_at_login.tsx";
import { Question } from "../shell/dialogs.tsx";
import { Button } from "../shell/pieces.tsx";
import { Part } from "../shell/settings_parts.tsx";
import { hasUnsaved } from "../shell/unsaved.ts";
import { texts } from "../texts/texts.ts";

const words = texts.lifecycle;

export function General() {
  const autostart = useAnswer("GET /v1/autostart", {});
  const status = useAnswer("GET /v1/status", { space: null });
  const [isAsking, setAsking] = useState(false);
  if (autostart.value?.is_system_service) {
    return <p class="soft">{words.systemService}</p>;
  }
  return (
    <>
      <Part title={words.startup} about={words.aboutStartup}>
        <StartAtLogin hasPassphrase={status.value?.at_rest.key_source === "passphrase"} />
      </Part>
      <Part title={words.quitTitle} about={words.aboutQuit}>
        <Button onClick={() => setAsking(true)}>{words.quit}</Button>
      </Part>
      {isAsking && (
        <Question
          title={`${words.quitTitle}?`}
          means={hasUnsaved.value ? [words.unsaved, words.quitMeans] : [words.quitMeans]}
          action={words.quit}
          onYes={() => ask("POST /v1/quit", {})}
          onClose={() => setAsking(false)}
        />
      )}
    </>
  );
}
