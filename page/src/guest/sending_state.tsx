// Says whether the votes are saved, wait or were refused, and who can see them.

import type { Guest } from "./guest.ts";
import { Button, reasonOf } from "./pieces.tsx";
import type { RelayProblem } from "./relay.ts";
import { words } from "./words.ts";

interface SendingStateProps {
  guest: Guest;
  /** Why the round could not be fetched again. */
  problem: RelayProblem | null;
  onRetry: () => void;
}

export function SendingState({ guest, problem, onRetry }: SendingStateProps) {
  const votes = guest.votes();
  const saved = votes.filter(({ stance, isGone }) => stance !== null && !isGone).length;
  const trouble = troubleOf(guest, problem);
  const calm = votes.some(({ isSaved }) => !isSaved)
    ? words.sending
    : votes.some(({ isGone }) => !isGone) && words.saved(saved);
  return (
    <footer>
      {/* Only trouble is read out: "saved" would interrupt each next text. */}
      <div role="status">
        {trouble && (
          <p class="error-line guest-trouble">
            {trouble}{" "}
            <Button kind="text" onClick={onRetry}>
              {words.again}
            </Button>
          </p>
        )}
      </div>
      {!trouble && <p class="guest-state">{calm}</p>}
      <p class="faint">{words.seen}</p>
    </footer>
  );
}

function troubleOf(guest: Guest, loading: RelayProblem | null): string | null {
  const unsaved = guest.votes().filter(({ isSaved }) => !isSaved);
  const refusals = unsaved.flatMap(({ sequence }) => guest.refusals.get(sequence) ?? []);
  const { problem } = guest.sending;
  if (unsaved.length === 0) {
    const shown = (guest.hasUnsentCode && problem) || loading;
    return shown && reasonOf(shown.code);
  }
  if (!guest.round.is_open) {
    return `${words.refused(unsaved.length)} ${reasonOf("closed")}`;
  }
  if (guest.needsCode || problem) {
    const code = guest.needsCode ? "code_needed" : (problem?.code ?? "");
    return `${words.waiting(unsaved.length)} ${reasonOf(code)}`;
  }
  return refusals[0] ? `${words.refused(refusals.length)} ${reasonOf(refusals[0])}` : null;
}
