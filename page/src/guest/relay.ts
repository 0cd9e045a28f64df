// Asks the relay that served the page: docs/protocol/guests.md.

import { withShownFields } from "../api/published_text.ts";

const PATIENCE_MS = 20_000;

export interface RoundEntry {
  id: string;
  text: string;
}

export interface GuestRound {
  round: string;
  name: string;
  question: string;
  description: string;
  access: "link" | "codes";
  is_open: boolean;
  is_report_public: boolean;
  texts: RoundEntry[];
  total: number;
}

/** A request that the relay has not carried out, or not answered. */
export class RelayProblem extends Error {
  constructor(
    /** The relay's code, or `offline` if it did not answer. */
    readonly code: string,
    readonly retryAfterMs = 0,
  ) {
    super(code);
  }

  /** Whether the same request can succeed later by itself. */
  get isTemporary(): boolean {
    return ["offline", "busy", "too_fast"].includes(this.code);
  }
}

/** Returns a `RelayProblem` as it is, and throws any other error again. */
export function asProblem(error: unknown): RelayProblem {
  if (error instanceof RelayProblem) {
    return error;
  }
  throw error;
}

/** Gets `path` below the round, or posts a `body` to it. Throws a `RelayProblem`. */
export async function askRelay<Answer>(path: string, body?: object): Promise<Answer> {
  const link = location.pathname.split("/").pop();
  const stop = new AbortController();
  const timer = setTimeout(() => stop.abort(), PATIENCE_MS);
  try {
    const response = await fetch(`../v1/rounds/${link}${path}`, {
      cache: "no-store",
      credentials: "omit",
      redirect: "error",
      signal: stop.signal,
      ...(body && {
        method: "POST",
        headers: { "Content-Type": "application/json" },
        body: JSON.stringify(body),
      }),
    });
    // What is no JSON comes from a proxy, or from the sign-in page of a wireless network.
    const answer = response.status === 204 ? null : await response.json();
    if (!response.ok) {
      const waitMs = 1000 * (Number(response.headers.get("Retry-After")) || 0);
      const code = response.status < 500 || answer.code === "busy" ? answer.code : null;
      throw new RelayProblem(code ?? "offline", waitMs);
    }
    return withShownFields(answer) as Answer;
  } catch (error) {
    throw error instanceof RelayProblem ? error : new RelayProblem("offline");
  } finally {
    clearTimeout(timer);
  }
}
