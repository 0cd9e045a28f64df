// The texts that guests have proposed, to accept or decline.

import { ask } from "../../api/client.ts";
import { usePolling } from "../../api/polling.ts";
import type { CircleDocument } from "../../api/schema.ts";
import { useAnswer } from "../../api/use_answer.ts";
import { Button, ErrorLine } from "../../shell/pieces.tsx";
import { words } from "./texts.ts";

const POLL_MS = 10_000;
const SHOWN = 50;

export function Proposals({ circle: { id } }: { circle: CircleDocument }) {
  const path = { id };
  const { value, problem, refresh } = useAnswer("GET /v1/circles/{id}/guests/proposals", { path });
  usePolling(refresh, POLL_MS);
  const settle = (proposal: string, accept: boolean) => async () => {
    const body = { ids: [proposal], accept };
    await ask("POST /v1/circles/{id}/guests/proposals", { path, body }).finally(refresh);
  };
  const items = value?.items ?? [];
  return (
    <section>
      <h2 class="kind">{words.proposals(items.length)}</h2>
      <p class="faint">{items.length > 0 ? words.proposalsMean : value && words.noProposals}</p>
      <ErrorLine problem={problem} onRetry={refresh} />
      {items.length > 0 && (
        <ul class="circle-said-by">
          {items.slice(0, SHOWN).map(({ id: proposal, text }) => (
            <li key={proposal}>
              <q dir="auto">{text}</q>
              <fieldset class="circle-vote" aria-label={text}>
                <Button kind="others" onClick={settle(proposal, true)}>
                  {words.accept}
                </Button>
                <Button onClick={settle(proposal, false)}>{words.decline}</Button>
              </fieldset>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
