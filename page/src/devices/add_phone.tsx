// Pairs a phone: asks where the app is, shows a code, and lets the person confirm.

import { useEffect, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { PhoneCode } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { usePolling } from "../notes/polling.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { attempt, tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { inLanguage, texts } from "../texts/texts.ts";
import { AddField } from "./parts.tsx";

const LOOK_MS = 500;

export const words = inLanguage(
  {
    add: "Add a phone",
    isPhone: "Phone",
    needsHost: "A phone installs the app from an HTTPS address. Write its files into a folder, and put them on a web host:",
    trust: "The host gets no thoughts. But by changed files, whoever controls it could read and change them. Choose one that you trust.",
    app: "Address of the app",
    use: "Use it",
    install: "On the phone, open this address and install the app:",
    scan: "In the installed app, scan this or type it. It works once, for ten minutes, in this network.",
    asks: (name: string) => `${name} asks to read and change your thoughts. Does your phone show these digits?`,
    confirm: "Yes, pair it",
    paired: "The phone is paired.",
    over: "This code has ended.",
  },
  {
    add: "Telefon hinzufügen",
    isPhone: "Telefon",
    needsHost: "Ein Telefon installiert die App von einer HTTPS-Adresse. Schreib ihre Dateien in einen Ordner, und leg sie auf einen Webserver:",
    trust: "Der Server bekommt keine Gedanken. Aber wer ihn beherrscht, könnte sie mit geänderten Dateien lesen und ändern. Wähle einen, dem du traust.",
    app: "Adresse der App",
    use: "Verwenden",
    install: "Öffne auf dem Telefon diese Adresse, und installiere die App:",
    scan: "Scanne oder tippe das in der installierten App. Es gilt einmal, zehn Minuten lang, in diesem Netz.",
    asks: (name) => `${name} möchte deine Gedanken lesen und ändern. Zeigt dein Telefon diese Ziffern?`,
    confirm: "Ja, koppeln",
    paired: "Das Telefon ist gekoppelt.",
    over: "Dieser Code gilt nicht mehr.",
  },
);

export function AddPhone({ onClose }: { onClose: () => void }) {
  const { value: now, refresh } = useAnswer("GET /v1/phones/invitation", {});
  const [code, setCode] = useState<PhoneCode | null>(null);
  const [hasSeenOpen, setSeenOpen] = useState(false);
  usePolling(refresh, LOOK_MS);
  const invite = async (app: string | null) => setCode(await ask("POST /v1/phones/invitation", { body: { app } }));
  useEffect(() => void (now?.app && !code && attempt(() => invite(null))), [now?.app]);
  useEffect(() => setSeenOpen(code !== null && (hasSeenOpen || now?.state !== "over")), [now]);
  useEffect(() => () => void ask("DELETE /v1/phones/invitation", {}).catch(() => undefined), []);
  const check = code && now?.state === "asking" ? (now.check ?? "") : null;
  const confirm = async () => {
    await ask("POST /v1/phones", { body: { check: check ?? "" } });
    onClose();
    tell(words.paired);
  };
  return (
    <Dialog title={words.add} onClose={onClose}>
      <div class="phone-code" role="status">
        {now?.app === null && !code && (
          <>
            <p>{words.needsHost}</p>
            <pre>fractality phone files FOLDER</pre>
            <p>{words.trust}</p>
            <AddField name={words.app} like="https://notes.example.org/" action={words.use} onAdd={invite} />
          </>
        )}
        {check ? (
          <p>
            {words.asks(texts.devices.browsers.called(now?.name ?? ""))} <code>{check.replace(/^\d{3}/, "$& ")}</code>
          </p>
        ) : (
          code && (hasSeenOpen && now?.state === "over" ? <p>{words.over}</p> : <ShownCode code={code} />)
        )}
      </div>
      <div class="dialog-ways">
        <Button onClick={onClose}>{texts.common.cancel}</Button>
        {check && <Button kind="main" onClick={confirm}>{words.confirm}</Button>}
      </div>
    </Dialog>
  );
}

function ShownCode({ code }: { code: PhoneCode }) {
  return (
    <>
      <p>
        {words.install} <span class="device-address">{code.app}</span>
      </p>
      <p>{words.scan}</p>
      <img src={`data:image/svg+xml,${encodeURIComponent(code.qr)}`} alt={texts.devices.add.scan} />
      <code>{`${code.address} ${code.code}`}</code>
      <p class="faint">{words.trust}</p>
    </>
  );
}
