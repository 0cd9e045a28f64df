// Starts the page as the app of a phone: a companion of one daemon (docs/reference/phone.md).

import { setAbilities } from "../api/abilities.ts";
import { isReachable } from "../api/client.ts";
import { becomePhone } from "../api/companion.ts";
import { followEvents } from "../api/events.ts";
import { isSameNode } from "../api/space.ts";
import { isReady } from "../api/setup.ts";
import { Later } from "../shell/later.tsx";
import { ownScript } from "../shell/own_worker.ts";
import { renderApp } from "../frame/render_app.tsx";
import { followPlaces } from "../shell/route.ts";
import { followTheme } from "../shell/theme.ts";
import "../shell/written_ahead.ts";
import "../frame/page.css";
import { texts } from "../texts/texts.ts";
import { carry } from "./carrier.ts";
import { readKept } from "./kept.ts";
import { keepLinked, readPairing } from "./linking.ts";
import { add, readOutbox, allWaiting } from "./outbox.ts";
import { Photo, Standing, tellKept } from "./parts.tsx";
import "./phone.css";
import { isArrangement } from "./stored_tree.ts";
import { words } from "./texts.ts";

const opened = location.hash; // it can have a code, and the page forgets it

setAbilities({
  canAdminister: false,
  canWorkOffline: true,
  canStoreDrafts: true,
  canStreamFiles: false,
  hasCommandLine: false,
  hasKeyboard: false,
  hasQuickCapture: true,
  outbox: {
    change: async ({ space, key, label }, to) => void (await add(space, [{ kind: "text" in to ? "text" : "property", key, label, ...to }])),
    isOnlyHere: (node) => allWaiting.value.some((each) => !node || (isSameNode(node, each) && !isArrangement(each))),
    onlyHereText: words.onlyHere,
  },
});
becomePhone({
  fetch: carry,
  tellKept,
  words,
  Pairing: () => <Later load={async () => (await import("./pairing.tsx")).pairingFor(opened)} />,
  Settings: () => <Later load={async () => (await import("./this_phone.tsx")).ThisPhone} />,
  Standing,
  Photo,
});
// "This device" would be taken for the phone.
Object.assign(texts.thought, words.ofThought);
Object.assign(texts.shell, words.ofAll);

export async function main(): Promise<void> {
  document.documentElement.lang = texts.language;
  followTheme();
  [isReady.value, isReachable.value] = [true, false];
  await Promise.all([readKept(), readOutbox(), readPairing()]);
  followPlaces();
  renderApp();
  followEvents();
  requestAnimationFrame(() => setTimeout(keepLinked)); // the field comes first
  navigator.serviceWorker?.register(ownScript("../worker.js")).catch(() => undefined); // offline, it has one
}
