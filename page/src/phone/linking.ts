// Keeps a link with the daemon while the app is open: at its door, or else through a relay.

import { computed, signal } from "@preact/signals";
import { isReachable } from "../api/client.ts";
import { deliver, atEvents } from "../api/events.ts";
import { session } from "../api/session.ts";
import type { SpaceId } from "../api/space.ts";
import { changesNodes, erases, ofSpace } from "../api/use_answer.ts";
import { readSpaces, spaces, vaultSpaces } from "../api/spaces.ts";
import { erase, forget, noteFresh, refresh } from "./kept.ts";
import { Link, type Standing } from "./link.ts";
import { allWaiting, handIn, inTurn, leaveAtRelay, retryRefused } from "./outbox.ts";
import { type Pairing, database } from "./storage.ts";
import { type Wire, atDoor, throughRelay } from "./wires.ts";

/** The door is tried alone for so long. */
const HEAD_START_MS = 1000;
const [FIRST_PAUSE_MS, LAST_PAUSE_MS] = [500, 8000];
/** A text is sent when its writer rests. */
const REST_MS = 1000;
const DOOR_MS = 30_000;
const REFRESH_MS = 5000;
const SPACES_MS = 30_000;
/** A change of another device may reach the daemon so much later than it was made. */
const LATE_DAYS = 30;
const MOST_ADDRESSES = 12;

type Way = "door" | "relay";
type Reached = [Link, Standing, Way];

export const link = signal<Link | null>(null);
export const way = signal<Way | "trying" | "offline">("trying");
/** Whether the daemon has said that this phone was ended. */
export const isEnded = signal(false);

let attempt = new AbortController();

/** Returns the pairing. With one, the page has a session; the daemon adds its token. */
export async function readPairing(): Promise<Pairing | undefined> {
  const pairing = await (await database()).get("pairing", 0);
  session.value = pairing ? (session.value ?? { token: "", id: "", code: "" }) : null;
  return pairing;
}

export async function keepLinked(): Promise<void> {
  followPhone();
  for (let pause = FIRST_PAUSE_MS; ; pause = Math.min(2 * pause, LAST_PAUSE_MS)) {
    const { signal } = (attempt = new AbortController());
    const pairing = await readPairing().catch(() => null); // the database may open the next time
    way.value = navigator.onLine ? way.value : "offline";
    let reached = pairing && (await reach(pairing, signal).catch(() => null));
    if (reached) {
      while (reached) {
        const [made, , name]: Reached = reached;
        [, reached] = await Promise.all([use(...reached), name === "relay" ? betterThan(made) : null]);
      }
      pause = FIRST_PAUSE_MS / 2;
    } else if (pairing !== undefined && !signal.aborted) {
      way.value = "offline";
      void send();
    }
    await sleep(pause, signal);
  }
}

/** Tries again at once. */
export function hurry(): void {
  attempt.abort();
}

/** Sends the outbox by the link, or else leaves it at a relay. What fails is sent again later. */
export function send(): Promise<void> {
  return (link.value ? handIn(link.value) : leaveAtRelay()).catch(() => undefined);
}

/** Forgets the daemon and its notes. The outbox stays, for the next daemon. */
export async function unpair(): Promise<void> {
  link.value?.close();
  await inTurn(erase);
  session.value = null;
  await forget();
}

/** Returns the first link that is proved. A relay that answers proves nothing. */
async function reach(pairing: Pairing, hurried: AbortSignal): Promise<Reached> {
  const others = new AbortController();
  const signal = AbortSignal.any([hurried, others.signal]);
  const over = async (wire: Promise<Wire>, name: Way): Promise<Reached> => {
    const [made, standing] = await Link.over(await wire, pairing);
    others.signal.aborted ? made.close() : others.abort();
    return [made, standing, name];
  };
  const later = sleep(HEAD_START_MS, signal).then(() => signal.throwIfAborted());
  later.catch(() => undefined);
  const relayed = Object.entries(pairing.relays).map(([relay, place]) => later.then(() => throughRelay(relay, place, signal)));
  // If the daemon is not at the relay, the outbox need not wait for the door.
  relayed.forEach((each) => each.catch(() => void (signal.aborted || send())));
  return Promise.any([over(atDoor(pairing, pairing.addresses, signal), "door"), ...relayed.map((each) => over(each, "relay"))]);
}

/** Tries the door now and then while a relay carries the link: the phone may have come home. */
async function betterThan(relayed: Link): Promise<Reached | null> {
  for (let pause = HEAD_START_MS; ; pause = Math.min(2 * pause, DOOR_MS)) {
    await sleep(pause, relayed.ended);
    const pairing = await readPairing().catch(() => null);
    if (!pairing || relayed.ended.aborted) {
      return null;
    }
    const reached = await reach({ ...pairing, relays: {} }, relayed.ended).catch(() => null);
    if (reached) {
      relayed.close();
      return reached;
    }
  }
}

async function use(made: Link, first: Standing, name: Way): Promise<void> {
  const restart = () => made.close(); // the database has failed; `keepLinked` begins again
  const running = made.run((next) => void follow(next, made).catch(restart));
  if (first.state === "paired") {
    [link.value, way.value, isReachable.value] = [made, name, true];
    deliver({ type: "lost" });
  }
  await follow(first, made).catch(restart);
  /** The spaces that this link has read, and whether nothing has changed in each since. */
  const isFresh = new Map<SpaceId, boolean>();
  let spacesAt = 0;
  retryRefused();
  const stop = atEvents((event) => {
    const isChanged = (space: SpaceId) => ofSpace(space, (each) => changesNodes()(each) || erases(each) || each.type.startsWith("edge."))(event);
    isFresh.forEach((_, space) => (event.type === "lost" || isChanged(space)) && isFresh.set(space, false));
  });
  const stayFresh = async () => {
    for (; link.value === made; await sleep(REFRESH_MS)) {
      await send();
      if (Date.now() - spacesAt >= SPACES_MS) {
        spacesAt = Date.now();
        await readSpaces();
      }
      if (!(await readPairing())) {
        return made.close(); // another tab has forgotten the daemon
      }
      for (const space of vaultSpaces.value) {
        if (!isFresh.get(space)) {
          // An imported note can be of any age. Only a direct link is cheap enough to list all.
          const days = isFresh.has(space) ? 1 : name === "door" ? null : LATE_DAYS;
          isFresh.set(space, true);
          await refresh(made, space, days).catch(() => isFresh.delete(space));
        } else if (!made.isStale) {
          await noteFresh(space, Date.now());
        }
      }
    }
  };
  stayFresh().catch(restart);
  await running;
  stop();
  [link.value, way.value, isReachable.value] = [null, "trying", false];
}

/** Notes where the daemon is. It may be away from home, so its former addresses stay. */
async function follow({ state, addresses = [], relays = {} }: Standing, made: Link): Promise<void> {
  if (state !== "paired") {
    made.close();
    isEnded.value = true;
    return unpair();
  }
  await inTurn(async (known) => {
    const places = Object.entries(relays).map(([relay, place]) => [relay, place || known.relays[relay]]);
    const all = [...new Set([...addresses, ...known.addresses])].slice(0, MOST_ADDRESSES);
    return (await database()).put("pairing", { ...known, addresses: all, relays: Object.fromEntries(places.filter(([, place]) => place)) }, 0);
  });
}

function followPhone(): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let seen = new Map<number, string>();
  computed(() => spaces.value?.map(({ id, role }) => id + role).join()).subscribe(retryRefused);
  allWaiting.subscribe((entries) => {
    const unsent = entries.filter(({ isSent }) => !isSent);
    const last = unsent.findLast(({ number, text = "" }) => seen.get(number) !== text);
    seen = new Map(unsent.map(({ number, text = "" }) => [number, text]));
    if (last) {
      clearTimeout(timer);
      timer = setTimeout(send, last.kind === "text" ? REST_MS : 0);
    }
  });
  addEventListener("online", hurry);
  addEventListener("offline", () => link.value?.close());
  addEventListener("pagehide", () => link.value?.close());
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) {
      void send();
    } else if (link.value?.isStale ?? true) {
      link.value?.close();
      hurry();
    }
  });
}

function sleep(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const wake = () => (signal?.removeEventListener("abort", wake), resolve());
    setTimeout(wake, signal?.aborted ? 0 : ms);
    signal?.addEventListener("abort", wake);
  });
}
