// A line at the lower edge that says what has happened, and perhaps how to undo it.

import { signal } from "@preact/signals";
import { useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { isReachable, Problem } from "../api/client.ts";
import { texts } from "../texts/texts.ts";
import { PartNotLoaded } from "./loading.ts";

const SHOWN_MS = 8000;

interface Action {
  name: string;
  run: () => unknown;
  /** Whether Ctrl+Z does the same. */
  isUndo?: boolean;
}

interface Notice {
  text: string;
  /** A button beside the text, such as "Undo". */
  action?: Action;
  /** Whether it says why something was not done. */
  isRefusal?: boolean;
}

const notice = signal<Notice | null>(null);
/** What a reverse proxy breaks, or an empty text. It is shown whenever no notice is. */
export const proxyFault = signal("");
let timer: ReturnType<typeof setTimeout> | undefined;

/** Shows a notice for eight seconds, in place of the last one. */
export function tell(text: string, action?: Action): void {
  notice.value = action === undefined ? { text } : { text, action };
  fade();
}

/** Shows a notice as soon as the line no longer says that the daemon is away. */
export function tellWhenReachable(text: string): void {
  const stop = isReachable.subscribe((isThere) => {
    if (isThere || abilities.canWorkOffline) {
      tell(text);
      queueMicrotask(() => stop());
    }
  });
}

/** Says that a part of the web app could not be loaded, and offers a reload. */
export function tellNotLoaded(): void {
  tell(texts.shell.notLoaded, { name: texts.shell.reload, run: () => location.reload() });
}

/** Does something; a notice says why, if the daemon refuses it. */
export async function attempt(run: () => unknown): Promise<void> {
  try {
    await run();
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    if (error instanceof PartNotLoaded) {
      tellNotLoaded();
    } else if (error.status !== 0 || abilities.canWorkOffline) {
      notice.value = { text: error.message, isRefusal: true };
      fade();
    }
  }
}

/** Returns whether `run` is at work, and a function that attempts it, but only once at a time. */
export function useAttempt(run: () => unknown): [isBusy: boolean, begin: () => Promise<void>] {
  const [isBusy, setBusy] = useState(false);
  const begin = async () => {
    if (!isBusy) {
      if (notice.value?.isRefusal) {
        notice.value = null; // who tries again has read why it failed
      }
      setBusy(true);
      try {
        await attempt(run);
      } finally {
        setBusy(false);
      }
    }
  };
  return [isBusy, begin];
}

/** The newest notice; or that the daemon is away, as long as it is. */
export function NoticeLine() {
  const isAway = !isReachable.value && !abilities.canWorkOffline; // a phone has a line of its own
  const trouble = isAway ? texts.common.unreachable : notice.value ? "" : proxyFault.value;
  const shown: Notice | null = trouble ? { text: trouble } : notice.value;
  // The outer element is always there, because screen readers only tell of changes within.
  return (
    <div class="notice-place" role="status">
      {shown && (
        <div class={`notice ${trouble ? "notice-trouble" : ""}`} onMouseEnter={hold} onMouseLeave={fade}>
          <span>{shown.text}</span>
          {shown.action && <NoticeButton action={shown.action} />}
        </div>
      )}
    </div>
  );
}

/** Does what the notice offers if that undoes something; returns whether it does. */
export function pressUndo(): boolean {
  const action = notice.value?.action;
  if (!action?.isUndo) {
    return false;
  }
  press(action);
  return true;
}

function press({ run }: Action): void {
  notice.value = null;
  void attempt(run);
}

function NoticeButton({ action }: { action: Action }) {
  return (
    <button type="button" class="button" onClick={() => press(action)} onFocus={hold} onBlur={fade}>
      {action.name}
    </button>
  );
}

/** Keeps the notice while somebody reaches for its button. */
function hold(): void {
  clearTimeout(timer);
}

function fade(): void {
  clearTimeout(timer);
  timer = setTimeout(() => {
    notice.value = null;
  }, SHOWN_MS);
}
