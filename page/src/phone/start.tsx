// Makes the page the app of a phone: a companion of one daemon (docs/phone.md).

import { isReachable } from "../api/client.ts";
import { becomePhone } from "../api/companion.ts";
import { session } from "../api/session.ts";
import { isReady } from "../first_run/setup.ts";
import { type Screen, screenOf } from "../screens.ts";
import { Later } from "../shell/later.tsx";
import { ownScript } from "../shell/own_worker.ts";
import { texts } from "../texts/texts.ts";
import { carry } from "./carrier.ts";
import { keepLinked } from "./linking.ts";
import { add, waiting } from "./outbox.ts";
import { Photo, Standing } from "./parts.tsx";
import { opening } from "./storage.ts";
import { words } from "./texts.ts";

export async function start(): Promise<void> {
  const opened = location.hash; // it can have a code, and the page forgets it
  becomePhone({
    fetch: carry,
    change: ({ key, label }, to) => add([{ kind: "text" in to ? "text" : "label", key, label, ...to }]),
    isOnlyHere: (key) => waiting.value.some((each) => (key ?? each.key) === each.key),
    words,
    Pairing: () => <Later load={async () => (await import("./pairing.tsx")).pairingFor(opened)} />,
    Standing,
    Photo,
  });
  // "This device" would be taken for the phone.
  Object.assign(texts.thought, words.ofThought);
  Object.assign(texts.shell, words.ofAll);
  const say = screenOf("say") as Screen;
  const [pairings, content] = await Promise.all([(await opening).count("pairing"), say.load()]);
  say.content = content;
  session.value = pairings > 0 ? { token: "", id: "", code: "" } : null;
  [isReady.value, isReachable.value] = [true, false];
  // The field comes first; a link can wait for one picture.
  requestAnimationFrame(() => setTimeout(keepLinked));
  navigator.serviceWorker?.register(ownScript("../worker.js")).catch(() => undefined); // offline, it has one
}
