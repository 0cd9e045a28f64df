// Keeps what somebody wrote until the daemon has stored it, and says so if that takes long.
//
// It is loaded before anything can be written: while the daemon is away, no script can be fetched.

import { signal } from "@preact/signals";
import { render } from "preact";
import { Problem, ask, isReachable } from "../api/client.ts";
import { newThought } from "./new_thought.ts";
import { texts } from "../texts/texts.ts";
import { download } from "./download.ts";
import { Button } from "./pieces.tsx";
import { readable } from "./reading.ts";
import { goIn, leaveField } from "./route.ts";
import { type Unsaved, unsaved } from "./unsaved.ts";

/** Saving takes a few milliseconds, as a rule. A daemon that hangs is known only by its silence. */
const PATIENCE_MS = 1500;
const RETRY_MS = 1000;
const CHECK_MS = 50;
const MOST_SHOWN = 20_000; // letters; the buttons take all

const words = texts.saving;

/** All that is not stored, also what is only on its way. */
const kept = new Map<object, { describe: () => Unsaved; timer: ReturnType<typeof setTimeout> }>();
/** The card is not part of the frame, so it stays when the session ends. */
let host: HTMLElement | undefined;
const isOpen = signal(false);
/** The text on the clipboard. Its entry is made anew with each try to save it. */
const copied = signal<string | null>(null);
let last: Promise<unknown> = Promise.resolve();

/** Says that `owner` has something that is not stored, until `release`; again if it has changed. */
export function keep(owner: object, describe: () => Unsaved): void {
  kept.set(owner, { describe, timer: kept.get(owner)?.timer ?? setTimeout(() => show(owner), PATIENCE_MS) });
  if (unsaved.value.has(owner) || !isReachable.value) {
    show(owner);
  }
}

/** Says that all of `owner` is stored. */
export function release(owner: object): void {
  clearTimeout(kept.get(owner)?.timer);
  kept.delete(owner);
  if (unsaved.value.has(owner)) {
    unsaved.value = new Map([...unsaved.value].filter(([each]) => each !== owner));
    isOpen.value &&= unsaved.value.size > 0;
  }
}

/** Shows what the daemon will never take, until the person has put it elsewhere or discards it. */
export function keepRefused(owner: object, what: Unsaved, refusal: string): void {
  keep(owner, () => ({ ...what, refusal }));
  show(owner);
  isOpen.value = true;
}

/** Stores something by `request`, after all earlier things, and as soon as the daemon is there. */
export function save(what: Unsaved, request: () => unknown): Promise<void> {
  keep(what, () => what);
  const saved = last.then(() => insist(what, request));
  last = saved.catch(() => undefined);
  return saved;
}

/** Waits for what is on its way to the daemon. Returns false if something takes longer than usual. */
export async function allStored(): Promise<boolean> {
  while (kept.size > unsaved.value.size) {
    await new Promise((resolve) => setTimeout(resolve, CHECK_MS));
  }
  return [...unsaved.value.values()].every(({ refusal }) => refusal);
}

async function insist(what: Unsaved, request: () => unknown): Promise<void> {
  for (;;) {
    try {
      await request();
      return release(what);
    } catch (error) {
      if (!(error instanceof Problem)) {
        throw error;
      }
      if (error.status !== 0) {
        return keepRefused(what, what, error.message);
      }
    }
    show(what);
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
}

function show(owner: object): void {
  const found = kept.get(owner);
  if (found !== undefined) {
    unsaved.value = new Map(unsaved.value).set(owner, found.describe());
    if (host === undefined) {
      host = document.body.appendChild(document.createElement("div"));
      render(<Card />, host);
    }
  }
}

function Card() {
  const all = [...unsaved.value];
  const [state, advice] = all.every(([, { refusal }]) => refusal) ? words.refused : words.waits;
  return (
    all.length > 0 && (
      <aside class="unsaved" aria-label={state}>
        <details open={isOpen.value} onToggle={({ currentTarget }) => (isOpen.value = currentTarget.open)}>
          <summary>
            <span role="alert">
              <strong>{state}</strong> {advice}
            </span>{" "}
            <u>{words.count(all.length)}</u>
          </summary>
          <ul>
            {all.map(([owner, what]) => (
              <Entry key={owner} what={what} onDone={() => release(owner)} />
            ))}
          </ul>
        </details>
      </aside>
    )
  );
}

function Entry({ what, onDone }: { what: Unsaved; onDone: () => void }) {
  const { title, text, file, refusal } = what;
  const name = words.of(readable(title) || texts.common.unnamed);
  const shown = text.length > MOST_SHOWN ? `${text.slice(0, MOST_SHOWN)}…` : text;
  // The usual notice is not seen while the daemon is away, so the button says it.
  const copy = () => navigator.clipboard.writeText(text).then(() => (copied.value = text), () => undefined);
  const asNew = async () => {
    const { node } = await ask("POST /v1/thoughts", { body: newThought(text), space: null });
    onDone();
    goIn(null, "thought", node.key);
  };
  return (
    <li>
      <p>
        {name}. <span class="soft">{refusal}</span>
      </p>
      {text === "" ? <p class="soft">{words.onlyDeleted}</p> : <textarea readOnly dir="auto" aria-label={name} value={shown} />}
      {file && <Button onClick={() => download(file, file.name)}>{words.download}</Button>}
      {!file && text !== "" && <Button onClick={copy}>{copied.value === text ? words.copied : words.copy}</Button>}
      {!file && text.trim() !== "" && refusal && <Button onClick={asNew}>{words.asNew}</Button>}
      {refusal && <Button onClick={onDone}>{words.discard}</Button>}
    </li>
  );
}

globalThis.addEventListener?.("beforeunload", (event) => {
  leaveField();
  if (kept.size > 0) {
    // The browser's question has words of its own. Who stays sees what it was about.
    [...kept.keys()].forEach(show);
    isOpen.value = true;
    event.preventDefault();
  }
});
