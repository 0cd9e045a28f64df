// When Fractality runs: the start at login, the passphrase, and quitting.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import { useAnswer } from "../api/use_answer.ts";
import { differs, NewPassphrase, NOTHING_TYPED } from "../first_run/new_passphrase.tsx";
import { StartAtLogin } from "../first_run/start_at_login.tsx";
import { Form, Question } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { Part } from "../shell/settings_parts.tsx";
import { hasUnsaved } from "../shell/unsaved.ts";
import { texts } from "../texts/texts.ts";

const words = texts.lifecycle;

export function General() {
  const autostart = useAnswer("GET /v1/autostart", {});
  const status = useAnswer("GET /v1/status", { space: null });
  const [isAsking, setAsking] = useState(false);
  const [isChanging, setChanging] = useState(false);
  const source = status.value?.at_rest.key_source;
  const hasPassphrase = source === "passphrase";
  const closeForm = () => {
    setChanging(false);
    void status.refresh();
  };
  if (autostart.value?.is_system_service) {
    return <p class="soft">{words.systemService}</p>;
  }
  return (
    <>
      <Part title={words.startup} about={words.aboutStartup}>
        <StartAtLogin hasPassphrase={hasPassphrase} />
      </Part>
      {source && source !== "systemd-credential" && (
        <Part title={texts.firstRun.passphrase} about={words.aboutPassphrase}>
          <Button onClick={() => setChanging(true)}>
            {hasPassphrase ? words.change : words.set}
          </Button>
        </Part>
      )}
      {isChanging && <PassphraseForm isFirst={!hasPassphrase} onClose={closeForm} />}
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

function PassphraseForm({ isFirst, onClose }: { isFirst: boolean; onClose: () => void }) {
  const title = isFirst ? words.set : words.change;
  const [passphrase, setPassphrase] = useState("");
  const [typed, setTyped] = useState(NOTHING_TYPED);
  const change = async () => {
    await ask("PUT /v1/passphrase", { body: { passphrase, new: typed.first } });
    tell(isFirst ? words.isSet : words.changed);
  };
  return (
    <Form
      title={title}
      action={title}
      canSend={(isFirst || passphrase !== "") && typed.first !== "" && !differs(typed)}
      onSend={change}
      onClose={onClose}
    >
      {!isFirst && (
        <Field name={words.present} isSecret value={passphrase} onText={setPassphrase} />
      )}
      <NewPassphrase typed={typed} onTyped={setTyped} />
    </Form>
  );
}
