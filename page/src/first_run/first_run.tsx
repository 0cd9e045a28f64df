// The first run: a person without a home says how to begin.

import type { ComponentType } from "preact";
import { useState } from "preact/hooks";
import { Headline } from "../shell/pieces.tsx";
import { Rings } from "../shell/rings.tsx";
import { messageOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { WithBackup, WithDevice, WithWords } from "./known_person.tsx";
import { NewPerson } from "./new_person.tsx";
import { setup } from "./setup.ts";

const WAYS: Record<keyof typeof texts.firstRun.ways, ComponentType<{ onBack: () => void }>> = {
  new: NewPerson,
  device: WithDevice,
  backup: WithBackup,
  words: WithWords,
};

export function FirstRun() {
  const [chosen, setChosen] = useState<keyof typeof WAYS | null>(null);
  const Chosen = chosen === null ? null : WAYS[chosen];
  if (Chosen !== null) {
    return (
      <main class="first-run">
        <Chosen onBack={() => setChosen(null)} />
      </main>
    );
  }
  return (
    <main class="first-run">
      <Rings />
      <Headline more={texts.firstRun.promise}>{texts.firstRun.name}</Headline>
      {setup.value?.state === "empty" ? (
        <ul class="ways">
          {Object.entries(texts.firstRun.ways).map(([way, { name, how }]) => (
            <li key={way}>
              <button type="button" onClick={() => setChosen(way as keyof typeof WAYS)}>
                <span>{name}</span>
                <small>{how}</small>
              </button>
            </li>
          ))}
        </ul>
      ) : (
        <p role="status">{setup.value && messageOf(setup.value, "detail")}</p>
      )}
    </main>
  );
}
