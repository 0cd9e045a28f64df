// Founds a circle.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { CircleContent } from "../api/schema.ts";
import { Field } from "../shell/field.tsx";
import { Button } from "../shell/pieces.tsx";
import { go } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { words } from "./map_texts.ts";
import { moderation } from "../opinions/moderation_texts.ts";
import { QuestionFields } from "../opinions/question.tsx";

const PRESETS = ["strict", "broad", "multilingual"] as const;

type Preset = (typeof PRESETS)[number];

export function Found() {
  const { enter } = texts.circles;
  const [name, setName] = useState("");
  const [alias, setAlias] = useState("");
  const [preset, setPreset] = useState<Preset>("strict");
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
      <Presets chosen={preset} onChoose={setPreset} />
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

/** How close in meaning thoughts must be to resonate. */
function Presets({ chosen, onChoose }: { chosen: Preset; onChoose: (preset: Preset) => void }) {
  return (
    <fieldset>
      <legend>{texts.circles.enter.preset}</legend>
      {PRESETS.map((each) => (
        <label key={each}>
          <input type="radio" name="preset" checked={chosen === each} onChange={() => onChoose(each)} />
          <span>
            {texts.circles.enter.presets[each]} <small>{texts.circles.enter.presetsMean[each]}</small>
          </span>
        </label>
      ))}
    </fieldset>
  );
}
