// A quick round: one text after another. Author and votes are not shown, for they could sway.

import { useState } from "preact/hooks";
import type { AskedText, CircleDocument } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { changesCircles } from "./changes.ts";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { addressTo } from "../shell/route.ts";
import { HideButton } from "./hiding.tsx";
import { RoundText } from "./round_parts.tsx";
import { Answers, VotedBody, vote } from "./voting.tsx";
import { words } from "./words.ts";

export function Round({ circle }: { circle: CircleDocument }) {
  const { id } = circle;
  const { value, problem, refresh } = useAnswer("GET /v1/circles/{id}/round", { path: { id } }, changesCircles);
  const [answered, setAnswered] = useState<readonly AskedText[]>([]);
  // The votes of others change the order. The text that somebody reads must stay.
  const [kept, setKept] = useState<AskedText | null>(null);
  const open = value?.items.filter((each) => !answered.some((done) => done.id === each.id)) ?? [];
  // Until the daemon has answered again, its list still has a text that was just hidden.
  const [outdated, setOutdated] = useState<{ list: unknown; id: string } | null>(null);
  // The body of a post can arrive after its title.
  const shown = open.find((each) => each.id === kept?.id) ?? kept ?? open.find((each) => outdated?.list !== value || each.id !== outdated.id);
  if (kept === null && shown !== undefined) {
    setKept(shown);
  }
  const move = (done: readonly AskedText[], next: AskedText | null) => {
    setAnswered(done);
    setKept(next);
    refresh();
  };
  const setHidden = (text: AskedText) => {
    setOutdated({ list: value, id: text.id });
    move(answered, null);
  };
  const last = answered.at(-1);
  const undo = async (text: AskedText) => {
    await vote(id, text.id, null);
    move(answered.slice(0, -1), text);
  };
  if (value === null) {
    return <ErrorLine problem={problem} onRetry={refresh} />;
  }
  const left = value.left - (value.items.length - open.length);
  return (
    <RoundText name={words.round} left={left > 0 && words.left(left)} text={shown?.text} instead={left === 0 && words.allVoted} body={shown && <VotedBody of={shown} />}>
      {shown && <Answers circle={id} of={shown} onDone={() => move([...answered, shown], null)} onGone={() => move([...answered, shown], null)} />}
      {shown && <p class="faint">{words.seen}</p>}
      <p class="circle-consensus-own opinion-ways">
        <a href={addressTo("circles", id, "report")}>{words.toReport}</a>
        {last && (
          <Button kind="text" onClick={() => undo(last)}>
            {words.undo}
          </Button>
        )}
        {shown && <HideButton circle={circle} of={shown} onDone={() => setHidden(shown)} />}
      </p>
    </RoundText>
  );
}
