// Tests the reverse proxy through which the web app was loaded, and names what is wrong with it.

import { render } from "preact";
import { Problem, send } from "../api/client.ts";
import { loadMessages, problemText } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { proxyFault } from "./notice.tsx";
import { Rings } from "./rings.tsx";

const words = texts.proxy;
/** The daemon sends the first bytes of the event stream at once. */
const FIRST_BYTES_MS = 10_000;

/** Shows why the app cannot work at this address, if it cannot. Returns whether it did. */
export async function showsFault(): Promise<boolean> {
  const fault = isSecureContext ? await faultOfRequests() : words.plainHttp;
  if (fault !== "") {
    render(
      <main class="sign-in">
        <Rings />
        <h1>{words.title}</h1>
        <p role="alert">{fault}</p>
      </main>,
      document.body,
    );
  }
  return fault !== "";
}

async function faultOfRequests(): Promise<string> {
  // Unlike GET, it has an Origin. It needs no token, and has no route if "%2F" is decoded.
  const answer = await fetch("/v1/nodes/a%2Fb", { method: "OPTIONS" }).catch(() => null);
  const problem = await answer?.json().catch(() => null);
  if (problem?.code === "request.no_route") {
    return words.changesPaths;
  }
  if (answer?.status !== 403 || !problem) {
    return "";
  }
  await loadMessages();
  return problemText(problem);
}

/** Says so if the event stream stays silent while other requests are answered. */
export async function checkEvents(): Promise<void> {
  const reading = new AbortController();
  const timer = setTimeout(async () => {
    const health = await fetch("/healthz").catch(() => null);
    if (health?.ok && !reading.signal.aborted) {
      proxyFault.value = words.buffers;
    }
  }, FIRST_BYTES_MS);
  try {
    const { body } = await send("GET /v1/events", { space: null, signal: reading.signal });
    await body?.getReader().read();
  } catch (error) {
    if (!(error instanceof Problem || error instanceof TypeError)) {
      throw error; // else the daemon is away, which the app says anyway
    }
  } finally {
    clearTimeout(timer);
    reading.abort();
  }
}
