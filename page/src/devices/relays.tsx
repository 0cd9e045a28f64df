// Relays: always on, and without a key to what they keep.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { DeviceDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { Question } from "../shell/dialogs.tsx";
import { Button } from "../shell/pieces.tsx";
import { isAdmin } from "../api/spaces.ts";
import { spaceName } from "../shell/space_names.ts";
import { useVault, inVault } from "../api/whole_vault.ts";
import { texts } from "../texts/texts.ts";
import { OtherStanding } from "./device_card.tsx";
import { AddField, Entry, Part, LeftOut } from "../shell/settings_parts.tsx";

export function Relays({ space, relays, onChange }: { space: SpaceId; relays: readonly DeviceDocument[]; onChange: () => void }) {
  const [leaving, setLeaving] = useState<DeviceDocument | null>(null);
  const { relays: words, remove } = texts.devices;
  const [asked, setAsked] = useState<string | null>(null);
  const add = (address: string) => ask("POST /v1/relays", { space, body: { address } }).then(onChange);
  return (
    <Part title={words.title} about={words.about}>
      <ul>
        {relays.map((relay) => (
          <Entry key={relay.id} name={relay.name} ways={isAdmin(space) && <Button onClick={() => setLeaving(relay)}>{remove}</Button>}>
            <OtherStanding device={relay} />
          </Entry>
        ))}
      </ul>
      {space === null && relays.length > 0 && <WithoutRelay />}
      {isAdmin(space) && <AddField name={words.field} like={words.like} action={words.add} onAdd={async (address) => (space === null ? add(address) : setAsked(address))} />}
      {asked !== null && (
        <Question title={words.share(spaceName(space))} means={[asked.replace(/#.*/, ""), words.shareMeans]} action={words.add} kind="others" onYes={() => add(asked)} onClose={() => setAsked(null)} />
      )}
      {leaving && (
        <Question
          title={words.remove(leaving.name)}
          means={words.removeMeans}
          action={remove}
          onClose={() => setLeaving(null)}
          onYes={async () => {
            await ask("DELETE /v1/relays/{id}", { space, path: { id: leaving.id } });
            onChange();
          }}
        />
      )}
    </Part>
  );
}

function WithoutRelay() {
  const read = async (space: SpaceId) => ((await ask("GET /v1/relays", { space })).items.length === 0 ? [space] : []);
  return <LeftOut says={texts.devices.relays.without} section="away" spaces={useVault("relays", () => inVault(read)).value ?? []} />;
}
