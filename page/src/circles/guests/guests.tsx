// A founder runs the round for guests: from its link to its report.

import { useState } from "preact/hooks";
import { ask } from "../../api/client.ts";
import type { CircleDocument, GuestSettings, GuestsDocument } from "../../api/schema.ts";
import { useAnswer } from "../../api/use_answer.ts";
import { changesCircles } from "../../opinions/changes.ts";
import { Button, ErrorLine } from "../../shell/pieces.tsx";
import { AddText } from "./add_text.tsx";
import { Codes } from "./codes.tsx";
import { RoundLink } from "./link.tsx";
import { Pending } from "./pending.tsx";
import { Proposals } from "./proposals.tsx";
import { JointReport } from "./report.tsx";
import { words } from "./texts.ts";

export function Guests({ circle }: { circle: CircleDocument }) {
  const path = { id: circle.id };
  const answer = useAnswer("GET /v1/circles/{id}/guests", { path }, changesCircles);
  const { value: round, problem, refresh } = answer;
  const [isPending, setPending] = useState(false);
  if (round === null) {
    return <ErrorLine problem={problem} onRetry={refresh} />;
  }
  const decided = (pending: string | null) => {
    setPending(pending !== null);
    refresh();
  };
  const change = async (body: GuestSettings) =>
    decided((await ask("PUT /v1/circles/{id}/guests", { path, body })).pending);
  return (
    <>
      {(isPending || round.pending) && <Pending circle={circle} onSent={() => decided(null)} />}
      <div class="circle-people guests">
        <div>
          <Settings round={round} onChange={change} />
          {round.access === "codes" && (
            <Codes circle={circle} made={round.codes} onMade={decided} />
          )}
          <AddText circle={circle} />
          <Proposals circle={circle} />
        </div>
        <RoundLink circle={circle} round={round} />
      </div>
      <JointReport circle={circle} round={round} onChange={change} />
    </>
  );
}

interface SettingsProps {
  round: GuestsDocument;
  onChange: (settings: GuestSettings) => Promise<void>;
}

function Settings({ round, onChange }: SettingsProps) {
  const { access, is_open } = round;
  return (
    <section>
      <h2>{is_open ? words.isOpen : words.isClosed}</h2>
      <p class="faint">{is_open ? words.openMeans : words.closedMeans}</p>
      <fieldset class="circle-vote" aria-label={words.access}>
        {(["link", "codes"] as const).map((each) => (
          <Button key={each} isPressed={each === access} onClick={() => onChange({ access: each })}>
            {words.accesses[each]}
          </Button>
        ))}
      </fieldset>
      <p class="soft">{words.accessMeans[access]}</p>
      <Button kind={is_open ? "quiet" : "others"} onClick={() => onChange({ is_open: !is_open })}>
        {is_open ? words.close : words.open}
      </Button>
    </section>
  );
}
