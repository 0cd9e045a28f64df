// Founds a circle.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { CircleContent } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Field } from "../shell/field.tsx";
import { Button } from "../shell/pieces.tsx";
import { go } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { words } from "./map_texts.ts";
import { moderation } from "../opinions/moderation_texts.ts";
import { QuestionFields } from "../opinions/question.tsx";

const LANGUAGES = ["english", "granite"] as const;
const PRESETS = ["strict", "broad"] as const;

export function Found() {
  const { enter } = texts.circles;
  const [name, setName] = useState("");
  const [alias, setAlias] = useState("");
  const models = useAnswer("GET /v1/models", { query: { language: navigator.language } }).value;
  const [chosenLanguage, setLanguage] = useState<(typeof LANGUAGES)[number]>();
  const [englishPreset, setEnglishPreset] = useState<(typeof PRESETS)[number]>("strict");
  const language = chosenLanguage ?? LANGUAGES.find((each) => each === models?.fitting);
  const preset = language === "english" ? englishPreset : (language ?? null);
  const [reader, setReader] = useState("");
  const [isOnMap, setOnMap] = useState(false);
  const [hasGuests, setGuests] = useState(false);
  const [asked, setAsked] = useState({ question: "", description: "" });
  const found = async () => {
    const opening = { open_at: reader.trim() || null, on_map: isOnMap, guests: hasGuests };
    const body: CircleContent = { name: name.trim(), alias: alias.trim() || null, preset, ...opening, ...asked };
    go("circles", (await ask("POST /v1/circles", { body })).id, ...(hasGuests ? ["guests"] : []));
  };
  return (
    <section>
      <h2>{enter.found}</h2>
      <Field name={enter.name} value={name} onText={setName} />
      <QuestionFields asked={asked} onChange={setAsked} />
      <Field name={enter.alias} hint={enter.aliasMeans} value={alias} onText={setAlias} />
      <Choices name="language" all={LANGUAGES} chosen={language} onChoose={setLanguage} />
      {language === "english" && <Choices name="preset" all={PRESETS} chosen={englishPreset} onChoose={setEnglishPreset} />}
      <details>
        <summary>{enter.open}</summary>
        <Field name={enter.reader} hint={enter.openMeans} value={reader} onText={setReader} />
        <label class="notes-choice">
          <input type="checkbox" checked={hasGuests} onChange={({ currentTarget }) => setGuests(currentTarget.checked)} />
          {moderation.admitGuests}
        </label>
        {hasGuests && <p class="soft">{moderation.admitMeans}</p>}
        <label class="notes-choice">
          <input type="checkbox" checked={isOnMap} onChange={({ currentTarget }) => setOnMap(currentTarget.checked)} />
          {words.found}
        </label>
        {isOnMap && <p class="soft">{words.foundMeans}</p>}
      </details>
      <Button kind="others" disabled={name.trim() === ""} onClick={found}>
        {reader.trim() === "" ? enter.foundNow : enter.foundOpen}
      </Button>
    </section>
  );
}

interface ChoicesProps<Choice> {
  name: "language" | "preset";
  all: readonly Choice[];
  chosen: Choice | undefined;
  onChoose: (choice: Choice) => void;
}

/** The language of the posts, or how similar they must be to form a topic. */
function Choices<Choice extends keyof typeof texts.circles.enter.presets>({ name, all, chosen, onChoose }: ChoicesProps<Choice>) {
  return (
    <fieldset>
      <legend>{texts.circles.enter[name]}</legend>
      {all.map((each) => (
        <label key={each}>
          <input type="radio" name={name} checked={chosen === each} onChange={() => onChoose(each)} />
          <span>
            {texts.circles.enter.presets[each]} <small>{texts.circles.enter.presetsMean[each]}</small>
          </span>
        </label>
      ))}
    </fieldset>
  );
}
