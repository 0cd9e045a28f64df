// A guest's votes, to change or withdraw.

import { useState } from "preact/hooks";
import type { OwnVote } from "./ballot.ts";
import type { Guest } from "./guest.ts";
import { Answers, Button } from "./pieces.tsx";
import { words } from "./words.ts";

export function OwnVotes({ guest }: { guest: Guest }) {
  const listed = guest.votes().filter(({ stance, isSaved }) => stance !== null || !isSaved);
  const given = listed.filter(({ stance }) => stance !== null);
  const canChange = guest.round.is_open;
  if (listed.length === 0) {
    return <p class="soft">{words.own.none}</p>;
  }
  return (
    <section aria-label={words.own.title(given.length)}>
      {!canChange && <p class="guest-note">{`${words.closed} ${words.closedMeans}`}</p>}
      <ul class="circle-said-by">
        {listed.reverse().map((vote) => (
          <li key={vote.id}>
            <q dir="auto">{vote.text}</q>
            {canChange && <Answers guest={guest} of={vote} given={vote.stance} />}
            <small class="guest-vote-state">
              <span>
                {!canChange && vote.stance && `${words.stances[vote.stance]} · `}
                {stateOf(guest, vote)}
              </span>
              {canChange && vote.stance && (
                <Button kind="text" onClick={() => guest.vote([vote], null)}>
                  {words.own.withdraw}
                </Button>
              )}
            </small>
          </li>
        ))}
      </ul>
      {canChange && given.length > 1 && <WithdrawAll onYes={() => guest.vote(given, null)} />}
    </section>
  );
}

function stateOf(guest: Guest, { stance, sequence, isSaved, isGone }: OwnVote): string {
  if (isSaved) {
    return isGone ? words.own.gone : words.own.saved;
  }
  const isRefused = !guest.round.is_open || guest.refusals.has(sequence);
  const states = stance === null ? words.own.withdrawal : words.own.answer;
  return isRefused ? states.refused : states.waiting;
}

function WithdrawAll({ onYes }: { onYes: () => void }) {
  const [isAsking, setAsking] = useState(false);
  return (
    <p class="guest-ways">
      <Button onClick={() => setAsking(!isAsking)}>
        {isAsking ? words.own.keepAll : words.own.withdrawAll}
      </Button>
      {isAsking && <Button onClick={onYes}>{words.own.withdrawAllNow}</Button>}
    </p>
  );
}
