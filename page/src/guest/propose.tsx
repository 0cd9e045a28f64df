// Proposes a text, which others see once a founder has accepted it.

import { useState } from "preact/hooks";
import { lengthOf, oneLine } from "../api/published_text.ts";
import { Labelled } from "../shell/field.tsx";
import type { Guest } from "./guest.ts";
import { reasonOf } from "./pieces.tsx";
import { asProblem } from "./relay.ts";
import { words } from "./words.ts";

export function Propose({ guest }: { guest: Guest }) {
  const [draft, setDraft] = useState(guest.storage.get<string>("draft") ?? "");
  const [state, setState] = useState<"writing" | "sending" | "sent">("writing");
  const [refusal, setRefusal] = useState<string | null>(null);
  const text = oneLine(draft);
  const { size, most } = lengthOf(text);
  const write = (written: string) => {
    setDraft(written);
    guest.storage.set("draft", written || null);
  };
  const submit = async (event: Event) => {
    event.preventDefault();
    setState("sending");
    setRefusal(null);
    const problem = await guest.propose(text).catch(asProblem);
    setState(problem ? "writing" : "sent");
    if (problem) {
      setRefusal(problem.code);
    } else {
      write("");
    }
  };
  const proposals = guest.proposals();
  return (
    <section aria-label={words.propose.title}>
      <form onSubmit={submit}>
        <Labelled name={words.propose.name} hint={words.propose.hint}>
          {(ids) => (
            <textarea
              {...ids}
              dir="auto"
              rows={4}
              value={draft}
              readOnly={state === "sending"}
              onInput={({ currentTarget }) => write(currentTarget.value)}
            />
          )}
        </Labelled>
        <p class="guest-ways">
          <button
            type="submit"
            class="button button-main"
            disabled={size === 0 || size > most || state === "sending"}
          >
            {words.propose.send}
          </button>
          <span class={size > most ? "error-line" : "faint"}>{words.propose.size(size, most)}</span>
        </p>
        <div role="status">
          {refusal && <p class="error-line">{`${words.propose.notSent} ${reasonOf(refusal)}`}</p>}
          {state === "sent" && draft === "" && <p>{words.propose.sent}</p>}
        </div>
      </form>
      {proposals.length > 0 && (
        <>
          <h2 class="kind">{words.propose.own}</h2>
          <ul class="circle-said-by">
            {proposals.map((each) => (
              <li key={each}>
                <q dir="auto">{each}</q>
              </li>
            ))}
          </ul>
        </>
      )}
    </section>
  );
}
