// A guest's key and votes in one round. The votes without a receipt are the queue to send.
//
// Rule: tabs share the storage, and plain HTTP has no locks. So nothing is cached, and each vote
// and each receipt has an entry of its own: no tab writes back what it has read.

import type { Stance } from "../api/schema.ts";
import { type GuestVote, newSecret } from "./records.ts";
import type { RoundEntry } from "./relay.ts";
import type { RoundStorage } from "./storage.ts";

interface StoredVote extends GuestVote, RoundEntry {
  /** The sequence of the first vote on this text. It keeps the list in order. */
  first: number;
}

/** The newest vote on a text that the relay has acknowledged. */
interface Receipt {
  sequence: number;
  /** Whether the text had been hidden or withdrawn. */
  isGone: boolean;
}

export interface OwnVote extends StoredVote {
  isSaved: boolean;
  isGone: boolean;
}

export class Ballot {
  constructor(private readonly storage: RoundStorage) {
    this.secret(); // now, so that tabs that open together have settled on one before its first use
  }

  secret(): string {
    const stored = this.storage.get<string>("secret");
    if (stored !== null) {
      return stored;
    }
    const made = newSecret();
    this.storage.set("secret", made);
    return made;
  }

  /** Returns the votes and withdrawals, in the order in which the texts were first answered. */
  votes(): OwnVote[] {
    return this.storage
      .all<StoredVote>("vote.")
      .map((vote) => {
        const receipt = this.storage.get<Receipt>(`receipt.${vote.id}`);
        const isSaved = receipt !== null && receipt.sequence >= vote.sequence;
        return { ...vote, isSaved, isGone: isSaved && receipt.isGone };
      })
      .sort((one, other) => one.first - other.first);
  }

  /** Stores the same answer to some texts; null withdraws. */
  cast(texts: readonly RoundEntry[], stance: Stance | null, now: number): void {
    let sequence = Math.max(now, 0, ...this.votes().map((each) => each.sequence + 1));
    for (const { id, text } of texts) {
      const first = this.storage.get<StoredVote>(`vote.${id}`)?.first ?? sequence;
      this.storage.set(`vote.${id}`, { id, text, stance, sequence, first } satisfies StoredVote);
      sequence += 1;
    }
  }

  /** Queues those of some saved votes again that the relay does not hold. */
  requeue(saved: readonly GuestVote[], held: Partial<Record<string, number>>): void {
    for (const { id, sequence } of saved) {
      if ((held[id] ?? -1) < sequence) {
        this.storage.set(`receipt.${id}`, null);
      }
    }
  }

  acknowledge(sent: readonly GuestVote[], gone: readonly string[]): void {
    for (const { id, sequence } of sent) {
      this.storage.set(`receipt.${id}`, { sequence, isGone: gone.includes(id) } satisfies Receipt);
    }
  }
}
