// Fetches the round, keeps it current, and draws the page after each change.

import { render } from "preact";
import { RetriedTask } from "./backoff.ts";
import { Guest } from "./guest.ts";
import { askRelay, type GuestRound } from "./relay.ts";
import { GuestPage } from "./screen.tsx";
import { loadWords, words } from "./words.ts";

const IDLE_POLL_MS = 30_000;
const CODE = "#code=";

let guest: Guest | null = null;
const wordsLoaded = loadWords();
const loading = new RetriedTask(load, draw);

export async function main(): Promise<void> {
  loading.now();
  await wordsLoaded;
  document.documentElement.lang = words.language;
  draw();
  addEventListener("hashchange", () => {
    takeCode();
    draw();
  });
  addEventListener("storage", () => {
    guest?.sending.request(); // the tab that voted may be closed before it has sent
    draw();
  });
  addEventListener("online", resume);
  document.addEventListener("visibilitychange", resume);
  setInterval(() => {
    const isVoting = guest?.round.is_open && guest.next().text && !loading.problem;
    if (!isVoting && !document.hidden) {
      loading.request();
    }
  }, IDLE_POLL_MS);
}

function resume(): void {
  if (!document.hidden) {
    loading.now();
    guest?.sending.now();
  }
}

async function load(): Promise<void> {
  const limit = Guest.limitFor(guest);
  // The first answer can come before the texts, which are needed to draw anything.
  const round = await askRelay<GuestRound>(`?limit=${limit}`).finally(() => wordsLoaded);
  guest ??= new Guest(round, draw, () => loading.request());
  guest.update(round);
  document.title = round.question || round.name;
  takeCode();
  draw();
  await guest.checkReceipts();
  // Only the answer names the round, under which earlier votes are kept.
  if (!guest.next().text && round.total > limit && Guest.limitFor(guest) > limit) {
    loading.request();
  }
}

/** Moves a one-time code from the address, which people pass on, into the storage. */
function takeCode(): void {
  if (guest !== null && location.hash.startsWith(CODE)) {
    const code = location.hash.slice(CODE.length);
    history.replaceState(null, "", location.pathname);
    guest.offerCode(code);
  }
}

function retry(): void {
  loading.now();
  guest?.retry();
}

function draw(): void {
  render(<GuestPage guest={guest} problem={loading.problem} onRetry={retry} />, document.body);
}
