// Runs a task, one run at a time, and again after it has failed for a reason that passes.

import { asProblem, type RelayProblem } from "./relay.ts";

const FIRST_WAIT_MS = 1000;
const LONGEST_WAIT_MS = 15_000;

export class RetriedTask {
  /** Why the last run failed. */
  problem: RelayProblem | null = null;
  private failures = 0;
  private isRunning = false;
  private isWanted = false;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly task: () => Promise<void>,
    private readonly onEnd: () => void,
  ) {}

  /** Runs it, unless it waits for its next attempt. */
  request(): void {
    if (this.timer === undefined) {
      this.now();
    }
  }

  /** Runs it at once, or right after the present run. */
  now(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    this.isWanted = true;
    if (!this.isRunning) {
      void this.run();
    }
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    this.isWanted = false;
    try {
      this.problem = await this.task().then(() => null, asProblem);
    } finally {
      this.isRunning = false;
    }
    if (this.problem?.isTemporary) {
      const wait = Math.min(FIRST_WAIT_MS * 2 ** this.failures++, LONGEST_WAIT_MS);
      // By chance, so that a whole hall does not come back at the same moment.
      const spread = (wait * (1 + Math.random())) / 2;
      this.timer = setTimeout(() => this.now(), this.problem.retryAfterMs + spread);
    } else {
      this.failures = 0;
      if (this.isWanted) {
        this.now();
      }
    }
    this.onEnd();
  }
}
