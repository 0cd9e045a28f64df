// What a phone shows until it is paired: it scans or takes a code, and waits for the computer.

import type { ComponentType } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { QRCanvas, frameLoop, rearCamera } from "qr/dom.js";
import { AddField } from "../shell/settings_parts.tsx";
import { Button } from "../shell/pieces.tsx";
import { Rings } from "../shell/rings.tsx";
import { goInstead } from "../shell/route.ts";
import { codeIn } from "./code.ts";
import { hurry, isEnded } from "./linking.ts";
import { pair } from "./pair.ts";
import { waitingCount } from "./parts.tsx";
import { words } from "./texts.ts";

/** `opened` is the end of the address by which the app was opened. */
export function pairingFor(opened: string): ComponentType {
  return () => <PairingScreen given={codeIn(opened) ? opened : null} />;
}

function PairingScreen({ given }: { given: string | null }) {
  const [step, setStep] = useState<"none" | "scanning" | "calling">("none");
  const [check, setCheck] = useState("");
  const [trouble, setTrouble] = useState("");
  const fail = (why: string) => (setTrouble(why), setStep("none"), setCheck(""));
  const last = useRef<AbortController | null>(null);
  /** Returns when the form is shown again. The attempt may go on, until the next one. */
  const begin = (text: string) =>
    new Promise<void>((resolve) => {
      last.current?.abort();
      const { signal } = (last.current = new AbortController());
      const onTrouble = (why: string) => (signal.aborted || fail(why), resolve());
      const onCheck = (digits: string) => (setStep("calling"), setCheck(digits));
      const code = codeIn(text);
      setStep("calling");
      const pairing = code ? pair(code, { signal, onCheck, onTrouble }) : Promise.resolve(words.noCode);
      void pairing.then((why) => (why ? onTrouble(why) : (goInstead(null, "say"), hurry())));
    });
  const isInstalled = matchMedia("(display-mode: standalone)").matches;
  // The camera has opened a browser's tab. On an iPhone, a pairing there is lost to the installed app.
  const isTooEarly = given !== null && !isInstalled;
  const count = waitingCount();
  return (
    <main class="sign-in phone-pairing">
      <Rings />
      <h1>{check ? check.replace(/^\d{3}/, "$& ") : isEnded.value ? words.ended : words.pair}</h1>
      <p role="status">{check ? words.confirm : step === "calling" ? words.ways.trying : isTooEarly ? words.install : words.pairHow}</p>
      {step === "scanning" && <Scanner onText={begin} onFailure={() => fail(words.noCamera)} />}
      <div hidden={step === "calling"}>
        {trouble && <p class="error-line" role="alert">{trouble}</p>}
        {count > 0 && <p>{`${words.waiting(count)} ${words.sentLater(count)}`}</p>}
        {!isInstalled && !isTooEarly && <p class="soft">{words.install}</p>}
        {given && <Button kind={isTooEarly ? "quiet" : "main"} onClick={() => begin(given)}>{words.pairWith(codeIn(given)?.addresses[0] ?? "")}</Button>}
        <Button kind={given ? "quiet" : "main"} onClick={() => setStep("scanning")}>{words.scan}</Button>
        <AddField name={words.code} like="192.168.1.7:7374 k7q2-…" action={words.pairNow} onAdd={begin} isKept />
      </div>
    </main>
  );
}

function Scanner({ onText, onFailure }: { onText: (text: string) => void; onFailure: () => void }) {
  const video = useRef<HTMLVideoElement>(null);
  useEffect(() => {
    const canvas = new QRCanvas();
    const watching = rearCamera(video.current as HTMLVideoElement).then((camera) => {
      let isRead = false;
      const stop = frameLoop(async () => {
        const text = isRead ? undefined : await camera.readFrame(canvas, true);
        if (typeof text === "string" && !isRead) {
          isRead = true;
          onText(text);
        }
      });
      return () => (stop(), camera.stop());
    });
    watching.catch(onFailure);
    return () => void watching.then((stop) => stop(), () => undefined);
  }, []);
  return <video ref={video} autoplay muted playsInline aria-label={words.scan} />;
}
