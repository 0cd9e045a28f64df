// Pairs this phone with the daemon that made a code (docs/protocol/phone.md).

import type { Code } from "./code.ts";
import { Link, type Standing } from "./link.ts";
import { isEnded } from "./linking.ts";
import { localNetworkAccess } from "./local_network.ts";
import { beginPairing } from "./outbox.ts";
import { outdated } from "./protocol.ts";
import { fromBase64, type Keys, newKeys, secretOf } from "./sealing.ts";
import { canStore } from "./storage.ts";
import { words } from "./texts.ts";
import { atDoor, OPENING_MS } from "./wires.ts";

/** Time to answer the browser's question about the local network. */
const PROMPT_MS = 120_000;

interface PairingAttempt {
  /** Ends the attempt, unless the daemon has answered. */
  signal: AbortSignal;
  /** Shows the six digits. */
  onCheck: (check: string) => void;
  /** Says why there is no answer yet. The attempt goes on. */
  onTrouble: (why: string) => void;
}

/** Returns why it has failed, or an empty text. */
export async function pair({ secret, addresses }: Code, attempt: PairingAttempt): Promise<string> {
  if (typeof RTCPeerConnection === "undefined") {
    return words.noWebRtc;
  }
  const keys = await newKeys(secret).catch(() => null);
  if (keys === null) {
    return words.oldBrowser;
  }
  if (!(await canStore(keys))) {
    return words.keyNotStored;
  }
  outdated.value = null;
  const reached = await connect(keys, addresses, attempt);
  if (outdated.value !== null) {
    return words.update[outdated.value];
  }
  if (reached === null) {
    return (await localNetworkAccess()) === "denied" ? words.networkDenied : words.noAnswer;
  }
  const given = await confirmedSecret(...reached, attempt.onCheck);
  if (given === undefined) {
    return words.notConfirmed;
  }
  try {
    await beginPairing({
      own: keys.own,
      secret: await secretOf(fromBase64(given)),
      addresses,
      relays: {},
    });
  } catch {
    return words.pairingNotStored;
  }
  isEnded.value = false;
  void navigator.storage?.persist?.(); // else a browser may erase all when it needs room
  return "";
}

/** Nothing tells whether the browser is asking for the permission. So a mistyped code is reported in time, too. */
async function connect(
  keys: Keys,
  addresses: string[],
  attempt: PairingAttempt,
): Promise<[Link, Standing] | null> {
  const mayAsk = (await localNetworkAccess()) === "prompt";
  const hint = () => attempt.onTrouble(`${words.noAnswer} ${words.allowNetwork}`);
  const timer = mayAsk ? setTimeout(hint, OPENING_MS) : undefined;
  try {
    return await Link.over(
      await atDoor(keys, addresses, attempt.signal, mayAsk ? PROMPT_MS : OPENING_MS),
      keys,
    );
  } catch {
    return null;
  } finally {
    clearTimeout(timer);
  }
}

/** Returns the phone's lasting secret. It takes none before it has shown digits to compare. */
async function confirmedSecret(
  link: Link,
  first: Standing,
  onCheck: PairingAttempt["onCheck"],
): Promise<string | undefined> {
  if (first.state !== "asking" || !first.check) {
    link.close();
    return undefined;
  }
  onCheck(first.check);
  let last = first;
  await link.run((next) => {
    last = next;
    if (next.state !== "asking") {
      link.close();
    }
  });
  return last.state === "paired" ? last.secret : undefined;
}
