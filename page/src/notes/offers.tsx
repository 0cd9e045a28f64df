// Offers to put the notes folders of the person's other devices on this computer.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import { nameInSpace, type SpaceId } from "../api/space.ts";
import { pathInVault } from "../api/spaces.ts";
import { changesNodes, useAnswer } from "../api/use_answer.ts";
import { Checkbox } from "../shell/choice.tsx";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { remembered } from "../shell/remembered.ts";
import { texts } from "../texts/texts.ts";
import { confirmIfShared } from "./adding.ts";
import { Browse } from "./browse.tsx";

const words = texts.placeFolder;

/** In the settings of folders the offer stays; elsewhere one `canDecline` it. */
export function FolderOffers({
  spaces,
  canDecline = false,
}: {
  spaces: readonly SpaceId[];
  canDecline?: boolean;
}) {
  const devices = useAnswer("GET /v1/devices", { space: null }, ({ type }) =>
    type.startsWith("peer."),
  ).value;
  return spaces
    .filter((space) => space !== null || !canDecline || (devices?.items.length ?? 0) > 1)
    .map((space) => <Offers key={space} space={space} canDecline={canDecline} />);
}

function Offers({ space, canDecline }: { space: SpaceId; canDecline: boolean }) {
  const [declined] = useState(() => remembered(nameInSpace("no-folder-offer", space)));
  const sources = useAnswer("GET /v1/tree", { space }, changesNodes()).value?.items ?? [];
  const { value: here, refresh } = useAnswer("GET /v1/notes-folders", { space }, changesNodes());
  // A folder of the vault comes with the vault, unless the person asks for it in the settings.
  const isPlaced = (name: string) => canDecline && pathInVault(space, name) !== name;
  const missing = sources.filter(
    ({ name, count }) =>
      count > 0 && !isPlaced(name) && here?.items.every(({ source }) => source !== name),
  );
  return (canDecline && declined.value ? [] : missing).map(({ name }) => (
    <div key={name} class="card">
      <p>{texts.home.offer(name)}</p>
      <div class="notes-ways">
        <PlaceFolder space={space} source={name} onAdded={refresh} />
        {canDecline && (
          <Button onClick={() => (declined.value = true)}>{texts.home.noThanks}</Button>
        )}
      </div>
    </div>
  ));
}

/** It proposes a place in the vault for a shared folder, and else the home directory. */
function PlaceFolder({
  space,
  source,
  onAdded,
}: {
  space: SpaceId;
  source: string;
  onAdded: () => void;
}) {
  const vaults = useAnswer("GET /v1/notes-folders", { space: null }).value?.items;
  const vault = vaults?.find((each) => each.new_thoughts) ?? vaults?.[0];
  const [takesNew, setTakesNew] = useState(true);
  const add = (path: string) =>
    confirmIfShared(space, path, async (shares) => {
      const body = { path, source, new_thoughts: takesNew, share_existing: shares };
      tell(words.done((await ask("POST /v1/notes-folders", { space, body })).path));
      onAdded();
    });
  const first = space === null ? undefined : vault?.path;
  return (
    vaults && (
      <Browse
        kind="main"
        name={texts.home.putHere}
        action={words.action}
        first={first}
        proposed={source}
        onChoose={add}
      >
        <p class="soft">{words.hint}</p>
        {space === null && (
          <Checkbox name={texts.notes.folders.takesNew} isOn={takesNew} onChange={setTakesNew} />
        )}
      </Browse>
    )
  );
}
