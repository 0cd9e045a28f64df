// Offers the automatic backup of a home whose database is damaged.

import { useState } from "preact/hooks";
import { ask, type Problem } from "../api/client.ts";
import type { DamageDocument } from "../api/schema.ts";
import { restored } from "../api/setup.ts";
import { Headline } from "../shell/pieces.tsx";
import { Rings } from "../shell/rings.tsx";
import { clock, day, texts } from "../texts/texts.ts";
import { Trouble, WordsField } from "./form.tsx";
import { WORD_COUNT, wordsIn } from "./words.ts";

const { firstRun } = texts;

export function Damaged({ damage }: { damage: DamageDocument }) {
  const [phrase, setPhrase] = useState("");
  const [problem, setProblem] = useState<Problem | null>(null);
  const [isBusy, setBusy] = useState(false);
  const isComplete = !damage.needs_words || wordsIn(phrase).length === WORD_COUNT;
  const restore = async (event: Event) => {
    event.preventDefault();
    setProblem(null);
    setBusy(true);
    try {
      const body = { words: wordsIn(phrase).join(" ") };
      restored.value = (await ask("POST /v1/setup/restore", { body })).attachments ?? null;
    } catch (refusal) {
      setProblem(refusal as Problem);
      setBusy(false);
    }
  };
  const more = firstRun.damagedHow(day(damage.backed_up_at), clock(damage.backed_up_at));
  return (
    <main class="first-run">
      <Rings />
      <form class="way" onSubmit={restore}>
        <Headline more={more}>{firstRun.damaged}</Headline>
        {damage.needs_words && <WordsField value={phrase} onText={setPhrase} />}
        <Trouble problem={problem} />
        <p class="way-buttons">
          <button
            type="submit"
            class="button button-main"
            disabled={isBusy || !isComplete}
            aria-busy={isBusy}
          >
            {firstRun.restore}
          </button>
        </p>
      </form>
    </main>
  );
}
