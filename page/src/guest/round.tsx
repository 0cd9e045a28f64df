// A guest's round: one text after another.

import { RoundText } from "../opinions/round_parts.tsx";
import type { Guest } from "./guest.ts";
import { Answers, Button } from "./pieces.tsx";
import { words } from "./words.ts";

export function Round({ guest }: { guest: Guest }) {
  const { text, left } = guest.next();
  const last = guest
    .votes()
    .filter(({ stance, isGone }) => stance !== null && !isGone)
    .sort((one, other) => other.sequence - one.sequence)[0];
  const done = guest.round.total === 0 ? words.noTexts : words.allVoted;
  return (
    <RoundText
      name={words.vote}
      left={left > 0 && words.left(left)}
      text={text?.text}
      instead={left > 0 ? words.loading : done}
    >
      {text && <Answers guest={guest} of={text} />}
      {left === 0 && (
        <p class="circle-consensus-own">
          <a href="#propose">{words.propose.link}</a>
          {guest.round.is_report_public && <a href="#report">{words.seeReport}</a>}
        </p>
      )}
      <p class="guest-undo">
        {last && (
          <Button kind="text" onClick={() => guest.undo(last)}>
            {words.undo}
          </Button>
        )}
      </p>
    </RoundText>
  );
}
