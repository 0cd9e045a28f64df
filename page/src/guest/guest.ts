// A guest in a round: which text comes next, and the sending of code, votes and proposals.

import type { Stance } from "../api/schema.ts";
import { RetriedTask } from "./backoff.ts";
import { Ballot, type OwnVote } from "./ballot.ts";
import { proposalSignature, publicKeyOf, signedVotes } from "./records.ts";
import {
  askRelay,
  asProblem,
  type GuestRound,
  type RelayProblem,
  type RoundEntry,
} from "./relay.ts";
import { RoundStorage } from "./storage.ts";

const TEXTS_AHEAD = 50;
const MOST_TEXTS = 2000;
const VOTES_PER_ORDER = 10; // then the texts are fetched again: others' votes have changed their order
const VOTES_PER_REQUEST = 25; // to sign more would hold up a slow phone

interface Receipts {
  has_code: boolean;
  sequences: Record<string, number>;
}

export class Guest {
  readonly storage: RoundStorage;
  readonly sending: RetriedTask;
  /** Why the last code was not taken: the relay's code, or `has_code`. */
  codeRefusal: string | null = null;
  /** The votes that the relay refused one by one, by their sequence, and its codes. */
  readonly refusals = new Map<number, string>();
  private readonly ballot: Ballot;
  /** The text that somebody reads must stay while the order changes. */
  private shown: RoundEntry | undefined;
  private votesInOrder = 0;

  constructor(
    public round: GuestRound,
    private readonly onChange: () => void,
    private readonly refresh: () => void,
  ) {
    this.storage = new RoundStorage(round.round, () => localStorage);
    this.ballot = new Ballot(this.storage);
    this.sending = new RetriedTask(() => this.sendAll(), onChange);
  }

  /** Returns how many texts to ask for, so that some have no vote of this guest. */
  static limitFor(guest: Guest | null): number {
    return Math.min((guest?.votes().length ?? 0) + TEXTS_AHEAD, MOST_TEXTS);
  }

  votes(): OwnVote[] {
    return this.ballot.votes();
  }

  get needsCode(): boolean {
    return this.round.access === "codes" && !this.storage.get("admitted");
  }

  /** Whether a code waits for the relay's answer. */
  get hasUnsentCode(): boolean {
    return this.storage.get("code") !== null;
  }

  /** Takes a newer state of the round. */
  update(round: GuestRound): void {
    if (round.access !== this.round.access) {
      this.refusals.clear();
    }
    this.round = round;
    this.votesInOrder = 0;
    if (
      round.texts.length === round.total &&
      !round.texts.some(({ id }) => id === this.shown?.id)
    ) {
      this.shown = undefined; // it was hidden
    }
    this.sending.request();
  }

  /** Returns the text to vote on, and how many have no vote yet. */
  next(): { text: RoundEntry | undefined; left: number } {
    const answered = this.votes().filter(({ stance, isGone }) => stance !== null && !isGone);
    const ids = new Set(answered.map(({ id }) => id));
    const { texts, total } = this.round;
    const open = texts.filter(({ id }) => !ids.has(id));
    if (this.shown === undefined || ids.has(this.shown.id)) {
      this.shown = open[0];
    }
    const unlisted = Math.min(total - texts.length, total - open.length - ids.size);
    return { text: this.shown, left: open.length + Math.max(unlisted, 0) };
  }

  /** Stores the same answer to some texts, and sends it once the next text is drawn. */
  vote(texts: readonly RoundEntry[], stance: Stance | null): void {
    this.ballot.cast(texts, stance, Date.now());
    if (this.offeredCode !== null && stance !== null) {
      this.enterCode(this.offeredCode); // so the votes still count if codes become required
    }
    this.onChange();
    setTimeout(() => this.sending.request());
    if (++this.votesInOrder === VOTES_PER_ORDER || this.next().text === undefined) {
      this.refresh();
    }
  }

  /** Withdraws a vote, and shows its text again. */
  undo(text: RoundEntry): void {
    this.shown = text;
    this.vote([text], null);
  }

  /** The code of the link that was opened. A preview opens links too, so only a tap uses it. */
  get offeredCode(): string | null {
    return this.storage.get("offered");
  }

  offerCode(code: string): void {
    const used = this.storage.get("admitted");
    this.codeRefusal = used && used !== code ? "has_code" : null;
    this.storage.set("offered", used ? null : code);
  }

  /** Sends again what the relay has lost, as it does when it is restored from a backup. */
  async checkReceipts(): Promise<void> {
    const saved = this.votes().filter(({ isSaved, isGone }) => isSaved && !isGone);
    const code = this.storage.get("admitted");
    if (saved.length === 0 && !code) {
      return;
    }
    const guest = publicKeyOf(this.ballot.secret());
    const held = await askRelay<Receipts>("/receipts", { guest });
    this.ballot.requeue(saved, held.sequences);
    if (code && !held.has_code) {
      this.readmit();
    }
    this.sending.request();
  }

  /** Queues the code again, if the storage has it and not just a flag. */
  private readmit(): void {
    const code = this.storage.get("admitted");
    this.storage.set("admitted", null);
    if (typeof code === "string") {
      this.storage.set("code", code);
    }
  }

  enterCode(code: string): void {
    this.storage.set("offered", null);
    // A second code is somebody else's, or will be.
    this.codeRefusal = this.storage.get("admitted") ? "has_code" : null;
    if (this.codeRefusal === null) {
      this.storage.set("code", code);
      this.sending.now();
    }
    this.onChange();
  }

  /** Throws a `RelayProblem`. */
  async propose(text: string): Promise<void> {
    const secret = this.ballot.secret();
    const signature = proposalSignature(secret, this.round.round, text);
    await this.post("/proposals", { guest: publicKeyOf(secret), text, signature });
    this.storage.set(`proposal.${signature.slice(0, 32)}`, text);
  }

  /** Returns the proposals that the relay has acknowledged. */
  proposals(): string[] {
    return this.storage.all<string>("proposal.").sort();
  }

  /** Sends again what was refused, too. */
  retry(): void {
    this.refusals.clear();
    this.sending.now();
  }

  private async sendAll(): Promise<void> {
    if (this.round.is_open) {
      await this.sendCode();
    }
    let size = VOTES_PER_REQUEST;
    while (this.round.is_open) {
      const waiting = this.votes()
        .filter(({ isSaved, sequence }) => !isSaved && !this.refusals.has(sequence))
        .filter(({ stance }) => stance === null || !this.needsCode); // to withdraw needs no code
      const [first] = waiting;
      if (first === undefined) {
        return;
      }
      const batch = waiting.slice(0, size);
      const problem = await this.sendVotes(batch).catch(asProblem);
      if (problem && !["full", "invalid", "code_needed"].includes(problem.code)) {
        throw problem;
      }
      if (problem && batch.length === 1) {
        this.refusals.set(first.sequence, problem.code);
      } else if (problem) {
        size = 1; // a vote that is refused must not hold back the others
      }
      this.onChange();
    }
  }

  private async sendVotes(batch: readonly OwnVote[]): Promise<void> {
    const votes = signedVotes(this.ballot.secret(), this.round.round, batch);
    const { gone } = await this.post<{ gone: string[] }>("/votes", { votes });
    this.ballot.acknowledge(batch, gone);
    const texts = this.round.texts.filter(({ id }) => !gone.includes(id));
    const total = this.round.total - (this.round.texts.length - texts.length);
    this.round = { ...this.round, texts, total };
  }

  private async sendCode(): Promise<void> {
    const code = this.storage.get<string>("code");
    if (code === null) {
      return;
    }
    try {
      await this.post("/codes", { guest: publicKeyOf(this.ballot.secret()), code });
      this.storage.set("admitted", code);
      this.refusals.clear();
    } catch (error) {
      const problem = asProblem(error);
      if (problem.isTemporary || problem.code === "closed") {
        throw problem;
      }
      this.codeRefusal = problem.code;
    }
    this.storage.set("code", null);
  }

  /** Posts, and notes what a refusal tells about the round. */
  private post<Answer>(path: string, body: object): Promise<Answer> {
    return askRelay<Answer>(path, body).catch((problem: RelayProblem) => {
      if (problem.code === "closed") {
        this.round = { ...this.round, is_open: false };
      } else if (problem.code === "code_needed") {
        this.round = { ...this.round, access: "codes" };
        this.readmit();
        this.refresh();
      }
      this.onChange();
      throw problem;
    });
  }
}
