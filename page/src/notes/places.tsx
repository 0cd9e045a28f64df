// Where new notes, daily notes and attachments go.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import { usePolling } from "../api/polling.ts";
import type { PlaceChoice, VaultPlaces } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Button } from "../shell/pieces.tsx";
import { Entry, Part } from "../shell/settings_parts.tsx";
import { FolderPicker } from "../tree/folder_picker.tsx";
import { places } from "./texts.ts";

type Kind = PlaceChoice["kind"];

const KINDS: readonly Kind[] = ["notes", "daily", "attachments"];
const BESIDE = "./";
const BELOW = "./attachments";

export function Places({ space }: { space: SpaceId }) {
  const { value, refresh } = useAnswer(
    "GET /v1/places",
    { space },
    ({ type }) => type === "land.changed",
  );
  const [asked, setAsked] = useState<Kind | null>(null);
  const folders = useAnswer("GET /v1/notes-folders", { space }).value?.items;
  usePolling(refresh);
  if (value === null || value.vaults.length === 0) {
    return null;
  }
  const choose = async (kind: Kind, folder: string | null) => {
    await ask("PUT /v1/places", { space, body: { kind, folder } });
    setAsked(null);
    refresh();
  };
  // An import is a vault too, but takes no new notes.
  const usual = (kind: Kind) =>
    kind === "notes" && folders?.length === 0 ? places.noFolder : byDefault(kind, value.vaults);
  const beside = { notes: [BESIDE], daily: [], attachments: [BESIDE, BELOW] };
  return (
    <Part title={places.title} about={places.about}>
      <ul>
        {KINDS.map((kind) => (
          <Entry
            key={kind}
            name={places.kinds[kind]}
            ways={<Button onClick={() => setAsked(kind)}>{places.change}</Button>}
          >
            <p dir="auto">{value[kind] === null ? usual(kind) : shown(value[kind])}</p>
          </Entry>
        ))}
      </ul>
      {value.vaults
        .filter(({ unusable }) => unusable.length > 0)
        .map(({ source, unusable }) => (
          <p key={source} class="device-behind">
            {places.unusable(source, unusable.join(", "))}
          </p>
        ))}
      {asked && (
        <FolderPicker
          spaces={[space]}
          title={places.kinds[asked]}
          others={[
            { name: usual(asked), folder: null },
            ...beside[asked].map((folder) => ({ name: shown(folder), folder })),
          ]}
          onChoose={(folder) => choose(asked, folder)}
          onClose={() => setAsked(null)}
        />
      )}
    </Part>
  );
}

function shown(folder: string): string {
  if (!folder.startsWith(BESIDE)) {
    return folder;
  }
  return folder === BESIDE ? places.beside : places.below(folder.slice(BESIDE.length));
}

function byDefault(kind: Kind, vaults: readonly VaultPlaces[]): string {
  const folders = vaults.flatMap(({ source, [kind]: folder }) => {
    if (folder === null) {
      return [];
    }
    return shown(folder.startsWith(BESIDE) ? folder : [source, folder].filter(Boolean).join("/"));
  });
  const named = kind === "daily" ? folders.slice(0, 1) : [...new Set(folders)];
  return places.byDefault(named.join(", ") || places.besideLast);
}
