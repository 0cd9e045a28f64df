// A person who has something already: a device, a backup, or the 24 words and a place.

import { useState } from "preact/hooks";
import { askForInvitation } from "../actions/arranging.ts";
import { PastedFacts, usePasted } from "../actions/internet.tsx";
import { ask, type Problem } from "../api/client.ts";
import { Field, Labelled } from "../shell/field.tsx";
import { typedPath } from "../shell/typed_path.ts";
import { texts } from "../texts/texts.ts";
import { type DeviceContent, Way, WordsField } from "./form.tsx";
import { restored } from "../api/setup.ts";
import { WORD_COUNT, wordsIn } from "./words.ts";

interface KnownProps {
  onBack: () => void;
}

export function WithInvitation({ onBack }: KnownProps) {
  return <WithDevice onBack={onBack} title={texts.internet.paste} more={texts.internet.pasteHow} />;
}

/** Joins by another device's code or invitation. For a space or circle, it makes a new person first. */
export function WithDevice({ onBack, title, more }: KnownProps & { title?: string; more?: string }) {
  const [code, setCode] = useState("");
  const pasted = usePasted(code);
  const isForPerson = pasted.value?.kind === "space" || pasted.value?.kind === "circle";
  const [endpoint, setEndpoint] = useState("");
  const asNewPerson = (wishes: DeviceContent) => ask("POST /v1/setup/start", { body: wishes }).then(() => askForInvitation(code, endpoint));
  // Only the inviter knows what a short code is for.
  const asOwnDevice = (wishes: DeviceContent) =>
    ask("POST /v1/setup/join", { body: { ...wishes, code, ...(endpoint.trim() ? { endpoint: endpoint.trim() } : {}) } }).catch((refusal: Problem) =>
      refusal.code === "pairing.shared_code" ? asNewPerson(wishes) : Promise.reject(refusal),
    );
  return (
    <Way
      title={title ?? texts.firstRun.withDevice}
      more={more ?? texts.firstRun.withDeviceHow}
      action={texts.firstRun.join}
      canBegin={code.trim() !== ""}
      onBegin={(wishes) => (isForPerson ? asNewPerson(wishes) : asOwnDevice(wishes))}
      onBack={onBack}
    >
      <Field name={texts.firstRun.code} hint={texts.firstRun.codeLike} value={code} onText={setCode} />
      <PastedFacts pasted={pasted} />
      {!pasted.value && <Field name={texts.firstRun.address} hint={texts.firstRun.addressWhen} value={endpoint} onText={setEndpoint} />}
    </Way>
  );
}

/** Restores a backup that the browser sends. */
export function WithBackup({ onBack }: KnownProps) {
  const [file, setFile] = useState<File | null>(null);
  const [path, setPath] = useState("");
  const [words, setWords] = useState("");
  return (
    <Way
      title={texts.firstRun.withBackup}
      more={texts.firstRun.withBackupHow}
      action={texts.firstRun.restore}
      canBegin={(file !== null || path.trim() !== "") && wordsIn(words).length === WORD_COUNT}
      onBegin={async (wishes) => {
        if (path.trim() === "") {
          await ask("PUT /v1/setup/backup", { body: file as File });
        }
        const body = { ...wishes, file: typedPath(path) || null, words: wordsIn(words).join(" ") };
        restored.value = (await ask("POST /v1/setup/restore", { body })).attachments ?? null;
      }}
      onBack={onBack}
    >
      <Labelled name={texts.firstRun.file}>
        {(ids) => (
          <input {...ids} type="file" onChange={({ currentTarget }) => setFile(currentTarget.files?.[0] ?? null)} />
        )}
      </Labelled>
      <Field name={texts.firstRun.path} hint={texts.firstRun.pathWhen} value={path} onText={setPath} />
      <WordsField value={words} onText={setWords} />
    </Way>
  );
}

/** Recovers by the words, from a place that has something of the person. */
export function WithWords({ onBack }: KnownProps) {
  const [place, setPlace] = useState("");
  const [words, setWords] = useState("");
  return (
    <Way
      title={texts.firstRun.withWords}
      more={texts.firstRun.withWordsHow}
      action={texts.firstRun.recover}
      canBegin={place.trim() !== "" && wordsIn(words).length === WORD_COUNT}
      onBegin={(wishes) =>
        ask("POST /v1/setup/recover", {
          body: { ...wishes, place: typedPath(place), words: wordsIn(words).join(" ") },
        })
      }
      onBack={onBack}
    >
      <WordsField value={words} onText={setWords} />
      <Field name={texts.firstRun.place} hint={texts.firstRun.placeLike} value={place} onText={setPlace} />
    </Way>
  );
}
