// The first start: a person without a home says how to begin.

import { useContext, useState } from "preact/hooks";
import { ask, type Problem } from "../api/client.ts";
import { setup } from "../api/setup.ts";
import { Button, Headline } from "../shell/pieces.tsx";
import { Rings } from "../shell/rings.tsx";
import { goInstead, type Place } from "../shell/route.ts";
import { messageOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { Damaged } from "./damaged.tsx";
import { contentOf, DeviceWishes, Trouble, Wishes, type WishFields } from "./form.tsx";
import { WithBackup, WithDevice, WithInvitation, WithWords } from "./known_person.tsx";
import { differs, NOTHING_TYPED } from "./new_passphrase.tsx";
import { StartAtLogin } from "./start_at_login.tsx";
import { Unlock } from "./unlock.tsx";

const FORMS = {
  device: WithDevice,
  invitation: WithInvitation,
  backup: WithBackup,
  words: WithWords,
};
const { ways } = texts.firstRun;

export function FirstRun() {
  const [form, setForm] = useState<keyof typeof FORMS | null>(null);
  const wishes = useState<WishFields>(NOTHING_TYPED);
  const [beganLocked] = useState(setup.value?.state === "locked");
  if (setup.value?.damage) {
    return <Damaged damage={setup.value.damage} />;
  }
  if (beganLocked || setup.value?.state === "locked") {
    return <Unlock />;
  }
  const Form = form && FORMS[form];
  return (
    <main class="first-run">
      <DeviceWishes.Provider value={wishes}>
        {Form ? <Form onBack={() => setForm(null)} /> : <Choices onForm={setForm} />}
      </DeviceWishes.Provider>
    </main>
  );
}

function Choices({ onForm }: { onForm: (form: keyof typeof FORMS) => void }) {
  const [wishes] = useContext(DeviceWishes);
  const [problem, setProblem] = useState<Problem | null>(null);
  const [wasRefused, setRefused] = useState(false);
  const start = (...first: Place) => {
    if (differs(wishes)) {
      setRefused(true);
      return;
    }
    setProblem(null);
    goInstead(null, ...first);
    ask("POST /v1/setup/start", { body: contentOf(wishes) }).catch((refusal: Problem) => {
      setProblem(refusal);
      if (refusal.code !== "setup.in_progress") {
        goInstead(null, "home");
      }
    });
  };
  return (
    <>
      <Rings />
      <Headline more={texts.firstRun.promise}>{texts.firstRun.name}</Headline>
      {setup.value?.state === "empty" ? (
        <>
          <ul class="ways">
            <Choice {...ways.folder} onClick={() => start("settings", "folders", "open")} />
            <Choice {...ways.new} onClick={() => start("home")} />
            <Choice {...ways.device} onClick={() => onForm("device")} />
            <Choice
              name={texts.internet.paste}
              how={texts.internet.pasteHow}
              onClick={() => onForm("invitation")}
            />
          </ul>
          <Trouble problem={problem} />
          {wasRefused && differs(wishes) && (
            <p class="error-line" role="alert">
              {texts.lifecycle.mustMatch}
            </p>
          )}
          <p class="first-run-others">
            <Button kind="text" onClick={() => onForm("backup")}>
              {ways.backup}
            </Button>
            <Button kind="text" onClick={() => onForm("words")}>
              {ways.words}
            </Button>
          </p>
          <Wishes />
          <StartAtLogin hasPassphrase={wishes.first !== ""} />
        </>
      ) : (
        <p role="status">{setup.value && messageOf(setup.value, "detail")}</p>
      )}
    </>
  );
}

function Choice({ name, how, onClick }: { name: string; how: string; onClick: () => void }) {
  return (
    <li>
      <button type="button" onClick={onClick}>
        <span>{name}</span>
        <small>{how}</small>
      </button>
    </li>
  );
}
