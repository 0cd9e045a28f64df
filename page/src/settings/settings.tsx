// The one screen of all settings.

import type { ComponentType } from "preact";
import { ask } from "../api/client.ts";
import { phone } from "../api/companion.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Devices } from "../devices/devices.tsx";
import { Folders } from "../devices/folders.tsx";
import { AddField, Part } from "../devices/parts.tsx";
import { Programs } from "../devices/programs.tsx";
import { Relays } from "../devices/relays.tsx";
import { isRelay } from "../devices/standing.ts";
import { askForPhrase, isPhraseConfirmed } from "../first_run/phrase_request.ts";
import { Backup } from "../notes/backup.tsx";
import { Export } from "../notes/export.tsx";
import { NotesFolders } from "../notes/folders.tsx";
import { Import } from "../notes/import.tsx";
import { FolderOffers } from "../notes/offers.tsx";
import { Places } from "../notes/places.tsx";
import type { ScreenProps } from "../screens.ts";
import { tell } from "../shell/notice.tsx";
import { Parts } from "../shell/parts.tsx";
import { Button, ErrorLine, FromScript } from "../shell/pieces.tsx";
import { addressTo } from "../shell/route.ts";
import { changesSafety } from "../shell/sync_status.ts";
import { canEdit, space } from "../spaces/current.ts";
import { Spaces } from "../spaces/spaces.tsx";
import { OF_SPACE } from "../texts/places.ts";
import { texts } from "../texts/texts.ts";
import { Appearance } from "./appearance.tsx";
import { General } from "./general.tsx";
import { type Section, sections } from "./sections.ts";

const words = texts.settings;

const CONTENT: Record<Section, ComponentType<ScreenProps>> = {
  folders: FolderSettings,
  devices: phone?.Settings ?? Devices,
  sharing: Spaces,
  backup: BackupSettings,
  import: ImportSettings,
  appearance: Appearance,
  general: General,
  advanced: Advanced,
};

/** In a shared space it shows that space's settings, which only `settingsAddress` leads to. */
export function Settings({ names: [name, ...names] }: ScreenProps) {
  const shared = phone || space.value?.personal ? undefined : space.value;
  const shown = shared ? OF_SPACE : sections();
  const open = shown.find((each) => each === name) ?? shown[0];
  const Content = CONTENT[open];
  const parts = shown.map((each) => ({
    title: words.sections[each],
    href: addressTo(shared ? "space-settings" : "settings", each),
    isOpen: each === open,
  }));
  return (
    <div class="settings">
      <h1>{shared ? words.ofSpace(shared.name) : texts.sidebar.settings}</h1>
      {shared && <p class="soft">{words.onlyOfSpace}</p>}
      <Parts name={texts.sidebar.settings} parts={parts} />
      <Content names={names} />
    </div>
  );
}

function FolderSettings({ names: [action] }: ScreenProps) {
  return (
    <>
      <FolderOffers />
      <NotesFolders key={action} isOpening={action === "open"} />
      {canEdit.value && <Places />}
      <FromScript>{"fractality folder add …"}</FromScript>
    </>
  );
}

function BackupSettings() {
  const { value } = useAnswer("GET /v1/recovery-phrase", {});
  return (
    <>
      <Backup />
      {value && (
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
      <FromScript>{"fractality backup …\nfractality words --check"}</FromScript>
    </>
  );
}

function ImportSettings() {
  return (
    <>
      {canEdit.value && <Import />}
      <Export />
      <FromScript>{"fractality import …\nfractality export …"}</FromScript>
    </>
  );
}

function Advanced() {
  const devices = useAnswer("GET /v1/devices", {}, changesSafety);
  const status = useAnswer("GET /v1/status", {}, changesSafety);
  const refresh = () => {
    devices.refresh();
    status.refresh();
  };
  if (devices.value === null || status.value === null) {
    return <ErrorLine problem={devices.problem ?? status.problem} onRetry={refresh} />;
  }
  const relays = devices.value.items.filter((each) => isRelay(each) && !each.is_removed);
  return (
    <>
      <Relays relays={relays} onChange={refresh} />
      <Folders folders={status.value.folders} onChange={refresh} />
      <DeviceAddress />
      <Programs />
    </>
  );
}

function DeviceAddress() {
  const { title, about, action, done } = words.address;
  const add = async (address: string) => {
    await ask("POST /v1/peers", { body: { address } });
    tell(done);
  };
  return (
    <Part title={title} about={about}>
      <AddField name={title} like="192.168.1.7:7374" action={action} onAdd={add} />
    </Part>
  );
}
