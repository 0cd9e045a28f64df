// Pairs a phone: asks where the app is, shows a code, and lets the person confirm.

import { useEffect, useRef, useState } from "preact/hooks";
import { ask, send } from "../api/client.ts";
import type { PhoneCode } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { usePolling } from "../api/polling.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { download } from "../shell/download.ts";
import { attempt, tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { AddField } from "../shell/settings_parts.tsx";

const LOOK_MS = 500;

export const words = texts.addPhone;

export function AddPhone({ onClose }: { onClose: () => void }) {
  const { value: now, refresh } = useAnswer("GET /v1/phones/invitation", {});
  const [code, setCode] = useState<PhoneCode | null>(null);
  const [hasSeenOpen, setSeenOpen] = useState(false);
  usePolling(refresh, LOOK_MS);
  // A poll can tell of a new host before its code arrives, and a second code would end that one.
  const hasInvited = useRef(false);
  const invite = async (app: string | null) => {
    hasInvited.current = true;
    setCode(await ask("POST /v1/phones/invitation", { body: { app } }));
  };
  useEffect(() => void (now?.app && !hasInvited.current && attempt(() => invite(null))), [now?.app]);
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
        {now?.app === null && !code && <HostChoice onChoose={invite} />}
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

/** A relay that serves the app may be someone else's, so it is offered, and never chosen for the person. */
function HostChoice({ onChoose }: { onChoose: (app: string) => Promise<void> }) {
  const { value, problem } = useAnswer("GET /v1/phones/hosts", {});
  const [declined, setDeclined] = useState(0);
  const offered = value?.items[declined];
  if (!value && !problem) {
    return <p>{words.looking}</p>;
  }
  return offered ? (
    <>
      <p>
        {words.atRelay} <span class="device-address">{offered}</span>
      </p>
      <p>{words.trustRelay}</p>
      <p class="phone-hosts">
        <Button onClick={() => onChoose(offered)}>{words.useRelay}</Button>
        <Button onClick={() => setDeclined(declined + 1)}>{words.otherHost}</Button>
      </p>
    </>
  ) : (
    <>
      <p>{words.needsHost}</p>
      <ol>
        <li>
          <Button onClick={downloadApp}>{words.download}</Button>
        </li>
        <li>{words.upload}</li>
        <li>{words.enterAddress}</li>
      </ol>
      <p>{words.trust}</p>
      <AddField name={words.app} like="https://notes.example.org/" action={words.use} onAdd={onChoose} />
    </>
  );
}

async function downloadApp() {
  download(await (await send("GET /v1/phones/app", {})).blob(), "fractality-phone-app.zip");
}

function ShownCode({ code }: { code: PhoneCode }) {
  return (
    <>
      <ol>
        <li>
          {words.open} <span class="device-address">{code.app}</span>
        </li>
        <li>{words.install}</li>
        <li>{words.scan}</li>
      </ol>
      <img src={`data:image/svg+xml,${encodeURIComponent(code.qr)}`} alt={texts.devices.add.scan} />
      <code>{`${code.address} ${code.code}`}</code>
      <p class="faint">{words.trust}</p>
    </>
  );
}
