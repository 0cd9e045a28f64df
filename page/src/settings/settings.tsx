// The one screen of all settings.

import type { ComponentType } from "preact";
import { abilities } from "../api/abilities.ts";
import { ask } from "../api/client.ts";
import { phone } from "../api/companion.ts";
import { askForPhrase, isPhraseConfirmed } from "../api/phrase_request.ts";
import type { SpaceId } from "../api/space.ts";
import { canEdit, spaceWith, vaultSpaces } from "../api/spaces.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Devices } from "../devices/devices.tsx";
import { Programs } from "../devices/programs.tsx";
import { Backup } from "../notes/backup.tsx";
import { Export } from "../notes/export.tsx";
import { NotesFolders } from "../notes/folders.tsx";
import { Import } from "../notes/import.tsx";
import { FolderOffers } from "../notes/offers.tsx";
import { Places } from "../notes/places.tsx";
import { tell } from "../shell/notice.tsx";
import { Parts } from "../shell/parts.tsx";
import { Button, FromScript } from "../shell/pieces.tsx";
import { addressTo, type ScreenProps, settingsOf } from "../shell/route.ts";
import { AddField, Part } from "../shell/settings_parts.tsx";
import { SpaceCard } from "../spaces/card.tsx";
import { Spaces } from "../spaces/spaces.tsx";
import { texts } from "../texts/texts.ts";
import { Appearance } from "./appearance.tsx";
import { AwayFromHome } from "./away.tsx";
import { General } from "./general.tsx";
import { type Section, sections } from "./sections.ts";

const words = texts.settings;

const CONTENT: Record<Section, ComponentType<ScreenProps>> = {
  folders: FolderSettings,
  devices: phone?.Settings ?? Devices,
  sharing: Sharing,
  away: AwayFromHome,
  backup: BackupSettings,
  import: ImportSettings,
  appearance: Appearance,
  general: General,
  advanced: Advanced,
};

/** The sections that a shared space has for itself. */
const OF_SPACE = ["folders", "devices", "away", "backup", "import", "advanced"] as const;

export function Settings({ names }: ScreenProps) {
  return (
    <div class="settings">
      <h1>{texts.sidebar.settings}</h1>
      <Sections space={null} names={names} />
    </div>
  );
}

function Sections({ space, names: [name, ...names] }: ScreenProps) {
  const shown = space === null ? sections() : OF_SPACE;
  const open = shown.find((each) => each === name) ?? shown[0];
  const Content = CONTENT[open];
  const parts = shown.map((each) => ({
    title: words.sections[each],
    href: addressTo(...settingsOf(space, each)),
    isOpen: each === open,
  }));
  return (
    <>
      <Parts name={space === null ? texts.sidebar.settings : texts.spaces.settings} parts={parts} />
      <Content space={space} names={names} />
    </>
  );
}

/** With the id of a shared space, it shows that card alone, with its settings. */
function Sharing({ names: [id = "", ...names] }: ScreenProps) {
  const space = spaceWith(id);
  return space && !space.closed && abilities.canAdminister ? (
    <SpaceCard key={id} space={space}>
      <p class="soft of-space">{words.onlyOfSpace}</p>
      <Sections space={id} names={names} />
    </SpaceCard>
  ) : (
    <Spaces />
  );
}

function FolderSettings({ space, names: [action] }: ScreenProps) {
  return (
    <>
      <FolderOffers spaces={space === null ? vaultSpaces.value : [space]} />
      <NotesFolders space={space} key={action} isOpening={action === "open"} />
      {canEdit(space) && <Places space={space} />}
      <FromScript space={space}>{"fractality folder add …"}</FromScript>
    </>
  );
}

function BackupSettings({ space }: ScreenProps) {
  const { value } = useAnswer("GET /v1/recovery-phrase", {});
  return (
    <>
      <Backup space={space} />
      {value && space === null && (
        <Part title={words.phrase} about={texts.firstRun.purpose}>
          {value.confirmed || isPhraseConfirmed.value ? (
            <p>{words.phraseConfirmed}</p>
          ) : (
            <Button kind="main" onClick={() => void askForPhrase()}>
              {words.showPhrase}
            </Button>
          )}
        </Part>
      )}
      <FromScript space={space}>{"fractality backup …\nfractality words --check"}</FromScript>
    </>
  );
}

function ImportSettings({ space }: ScreenProps) {
  return (
    <>
      {canEdit(space) && <Import space={space} />}
      <Export space={space} />
      <FromScript space={space}>{"fractality import …\nfractality export …"}</FromScript>
    </>
  );
}

function Advanced({ space }: ScreenProps) {
  return (
    <>
      <DeviceAddress space={space} />
      <Programs space={space} />
    </>
  );
}

function DeviceAddress({ space }: { space: SpaceId }) {
  const { title, about, action, done } = words.address;
  const add = async (address: string) => {
    await ask("POST /v1/peers", { space, body: { address } });
    tell(done);
  };
  return (
    <Part title={title} about={about}>
      <AddField name={title} like="192.168.1.7:7374" action={action} onAdd={add} />
    </Part>
  );
}
