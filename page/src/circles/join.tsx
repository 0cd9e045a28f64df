// Joins a circle by a ticket. If a relay reads it, this is said and asked first.

import { useState } from "preact/hooks";
import { askForInvitation } from "../actions/arranging.ts";
import { PastedFacts, usePasted } from "../actions/internet.tsx";
import { Problem, ask } from "../api/client.ts";
import type { JoinCircleContent } from "../api/schema.ts";
import { Question } from "../shell/dialogs.tsx";
import { Field, Labelled, PRIVATE } from "../shell/field.tsx";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { go } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { words } from "./map_texts.ts";
import { moderation } from "../opinions/moderation_texts.ts";

const TITLES: Record<string, string> = { accepts_map: words.isOnMap, accepts_guests: moderation.admitsGuests };

/** What must be accepted next, and what was accepted before: a circle can have guests and be on a map. */
interface Warning {
  problem: Problem;
  accepted: Partial<JoinCircleContent>;
}

/** In a dialog, `first` is the invitation that was pasted, and `onClose` closes it. */
export function Join({ first = "", onClose }: { first?: string; onClose?: () => void }) {
  const { enter } = texts.circles;
  const [ticket, setTicket] = useState(first);
  const pasted = usePasted(ticket);
  const [alias, setAlias] = useState("");
  const [warning, setWarning] = useState<Warning | null>(null);
  const join = async (accepted: Partial<JoinCircleContent>) => {
    if (pasted.value && pasted.value.kind !== "circle") {
      return askForInvitation(ticket);
    }
    try {
      await enterBy({ ticket: ticket.trim(), alias: alias.trim() || null, ...accepted });
      onClose?.();
    } catch (error) {
      if (!(error instanceof Problem && error.field?.startsWith("accepts_"))) {
        throw error;
      }
      setWarning({ problem: error, accepted });
    }
  };
  return (
    <section>
      {!onClose && <h2>{enter.join}</h2>}
      <Labelled name={enter.ticket}>
        {(ids) => (
          <textarea
            {...ids}
            {...PRIVATE}
            class="circle-ticket"
            rows={4}
            value={ticket}
            onInput={({ currentTarget }) => setTicket(currentTarget.value)}
          />
        )}
      </Labelled>
      {pasted.value && <PastedFacts pasted={pasted} />}
      <Field name={enter.alias} hint={enter.aliasMeans} value={alias} onText={setAlias} />
      <Button kind="others" disabled={ticket.trim() === ""} onClick={() => join({})}>
        {enter.joinNow}
      </Button>{" "}
      {onClose && <Button onClick={onClose}>{texts.common.cancel}</Button>}
      {warning !== null && (
        <Question
          title={TITLES[warning.problem.field ?? ""] ?? enter.isOpen}
          means={[warning.problem.message]}
          action={enter.joinOpen}
          kind="others"
          onYes={() => join({ ...warning.accepted, [warning.problem.field ?? ""]: true })}
          onClose={() => setWarning((now) => (now === warning ? null : now))}
        />
      )}
    </section>
  );
}

/** Joins and opens the circle; or says that the request waits for the inviter. */
async function enterBy(body: JoinCircleContent): Promise<void> {
  const circle = await ask("POST /v1/circles/join", { body });
  if ("members" in circle) {
    go("circles", circle.id);
  } else {
    go("circles");
    tell(texts.circles.enter.waits(circle.name));
  }
}
