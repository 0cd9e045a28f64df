// The token with which this browser speaks to the daemon.
//
// `fractality open` opens the page with a code behind `#`. The code works once; the page
// exchanges it for the token of a session. No cookie is used: those go to every port.

import { signal } from "@preact/signals";
import { loadMessages, problemText } from "../texts/messages.ts";

const NAME = "fractality-session";
const CODE = /^#open=([\w-]+)(\/[\w/]*)?$/; // the screen to show may follow

interface Session {
  token: string;
  id: string;
  /** The code that made it. */
  code: string;
}

/** The session of this browser, or null before `fractality open` and after its end. */
export const session = signal<Session | null>(null);

/** Why the code in the address did not work, or an empty text. */
export const refusal = signal("");

/** Takes the code from the address, or else the session from last time. */
export async function openSession(): Promise<void> {
  const [, code, screen] = CODE.exec(location.hash) ?? [];
  const held = stored();
  // A browser remembers old addresses. To use a code again would end the session.
  if (code !== undefined && code !== held?.code) {
    await redeem(code);
  }
  if (code !== undefined) {
    history.replaceState(null, "", location.pathname + location.search);
  }
  if (screen !== undefined) {
    location.replace(`#${screen}`);
  }
  session.value = stored();
  addEventListener("storage", () => {
    session.value = stored();
  });
}

/** Forgets the session, because the daemon does not know it any more. */
export function forgetSession(): void {
  localStorage.removeItem(NAME);
  session.value = null;
}

async function redeem(code: string): Promise<void> {
  const answer = await fetch("/v1/sessions/redeem", {
    method: "POST",
    body: JSON.stringify({ code }),
  }).catch(() => null);
  const content = await answer?.json().catch(() => null);
  if (!answer || !content) {
    return; // the daemon has just ended; the page says how to sign in later
  }
  if (answer.ok) {
    const made: Session = { token: content.token, id: content.id, code };
    localStorage.setItem(NAME, JSON.stringify(made));
  } else {
    await loadMessages();
    refusal.value = problemText(content);
  }
}

function stored(): Session | null {
  const text = localStorage.getItem(NAME);
  return text === null ? null : (JSON.parse(text) as Session);
}
