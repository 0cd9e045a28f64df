// Relays: always on, and without a key to what they keep.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { DeviceDocument } from "../api/schema.ts";
import { Question } from "../shell/dialogs.tsx";
import { Button } from "../shell/pieces.tsx";
import { isAdmin } from "../spaces/current.ts";
import { texts } from "../texts/texts.ts";
import { OtherStanding } from "./device_card.tsx";
import { AddField, Entry, Part } from "./parts.tsx";

export function Relays({ relays, onChange }: { relays: readonly DeviceDocument[]; onChange: () => void }) {
  const [leaving, setLeaving] = useState<DeviceDocument | null>(null);
  const { relays: words, remove } = texts.devices;
  return (
    <Part title={words.title} about={words.about}>
      <ul>
        {relays.map((relay) => (
          <Entry key={relay.id} name={relay.name} ways={isAdmin.value && <Button onClick={() => setLeaving(relay)}>{remove}</Button>}>
            <OtherStanding device={relay} />
          </Entry>
        ))}
      </ul>
      {isAdmin.value && (
        <AddField
          name={words.field}
          like={words.like}
          action={words.add}
          onAdd={async (address) => {
            await ask("POST /v1/relays", { body: { address } });
            onChange();
          }}
        />
      )}
      {leaving && (
        <Question
          title={words.remove(leaving.name)}
          means={words.removeMeans}
          action={remove}
          onClose={() => setLeaving(null)}
          onYes={async () => {
            await ask("DELETE /v1/relays/{id}", { path: { id: leaving.id } });
            onChange();
          }}
        />
      )}
    </Part>
  );
}
