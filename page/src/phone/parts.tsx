// What a phone adds to the screens of the page.

import { useEffect, useRef, useState } from "preact/hooks";
import type { SpaceId } from "../api/space.ts";
import { newThought } from "../shell/new_thought.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { attempt, tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { addressTo, openNote } from "../shell/route.ts";
import { ago, texts } from "../texts/texts.ts";
import { storedName } from "./in_space.ts";
import { firstKeptAt, keptAt } from "./kept.ts";
import { way } from "./linking.ts";
import { allSkipped, allWaiting, captureWithFiles, refusals } from "./outbox.ts";
import { outdated } from "./protocol.ts";
import { type Share, database } from "./storage.ts";
import { words } from "./texts.ts";

const TICK_MS = 30_000;
const MOST_SHOWN = 1000; // characters of what was shared

/** Returns how many thoughts have something that no daemon has. */
export function waitingCount(): number {
  return new Set(allWaiting.value.map(({ space = null, key }) => storedName(space, key))).size;
}

/** Returns how old the notes are that the phone shows without a link. */
export function useAge(): string {
  const [, tick] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => tick(Date.now()), TICK_MS);
    return () => clearInterval(timer);
  }, []);
  const time = keptAt.value ?? firstKeptAt.value;
  return time === undefined ? words.noNotes : words.age(ago(new Date(time).toISOString()));
}

/** Returns how the phone is connected, or which side needs an update first. */
export function connectionText(): string {
  return outdated.value ? words.update[outdated.value] : words.ways[way.value];
}

export function tellKept(space: string | null, key: string): void {
  tell(words.isKept, { name: words.open, run: () => openNote({ space, key }) });
}

export function Standing() {
  const [age, count] = [useAge(), waitingCount()];
  const isAway = way.value === "trying" || way.value === "offline";
  const isRefused = allWaiting.value.some(({ space }) => space && refusals.value.has(space));
  return (
    <aside aria-label={words.thisPhone}>
      <div class="phone-line" role="status">
        {isAway && (
          <a href={addressTo("settings", "devices")}>
            {connectionText()} {count > 0 && <strong>{words.fewWaiting(count)}</strong>} {age}
          </a>
        )}
        {!isAway && (isRefused || allSkipped.value.length > 0) && (
          <a href={addressTo("settings", "devices")}>
            <strong>{isRefused ? words.someRefused : words.someSkipped}</strong>
          </a>
        )}
      </div>
      <Shared />
    </aside>
  );
}

export function Photo({ space, text, onKept }: { space: SpaceId; text: string; onKept: (key: string) => void }) {
  const chooser = useRef<HTMLInputElement>(null);
  const keep = ({ currentTarget }: { currentTarget: HTMLInputElement }) => {
    const files = [...(currentTarget.files ?? [])];
    currentTarget.value = ""; // the next photo may have the same name
    const label = text || words.photoOf(new Date().toLocaleString(texts.language, { dateStyle: "medium", timeStyle: "short" }));
    void attempt(async () => files.length > 0 && onKept(await captureWithFiles(space, newThought(label), files)));
  };
  return (
    <>
      <Button onClick={() => chooser.current?.click()}>{words.photo}</Button>
      <input ref={chooser} type="file" accept="image/*" capture="environment" hidden aria-label={words.photo} onChange={keep} />
    </>
  );
}

/** Any web page can send what looks like a share. So the person sees it before it is kept. */
function Shared() {
  const [next, setNext] = useState<[number, Share] | null>(null);
  const look = async () => {
    const first = await (await database()).transaction("shares").store.openCursor();
    setNext(first && [first.key, first.value]);
  };
  useEffect(() => void look(), []);
  if (next === null) {
    return null;
  }
  const [number, { text, files }] = next;
  const names = files.map(({ name }) => name).join(", ");
  const answer = async (isKept: boolean) => {
    const key = isKept && (await captureWithFiles(null, newThought(text || names), files, number));
    await (await database()).delete("shares", number);
    await look();
    return key && tellKept(null, key);
  };
  return (
    <Dialog key={number} title={words.shared} onClose={() => setNext(null)}>
      <blockquote class="tell-text phone-shared" dir="auto">
        {`${text.slice(0, MOST_SHOWN)} ${names}`}
      </blockquote>
      <div class="dialog-ways">
        <Button onClick={() => answer(false)}>{words.discard}</Button>
        <Button kind="main" onClick={() => answer(true)}>
          {words.keep}
        </Button>
      </div>
    </Dialog>
  );
}
