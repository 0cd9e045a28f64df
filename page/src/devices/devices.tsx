// The person's devices: what each holds, how another one joins, and who else may look.

import { spaceId } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Backup } from "../notes/backup.tsx";
import type { ScreenProps } from "../screens.ts";
import { ErrorLine, FromScript, Headline } from "../shell/pieces.tsx";
import { addressTo } from "../shell/route.ts";
import { words as spaceWords } from "../spaces/texts.ts";
import { changesSafety, stopsSync, useAttention } from "../shell/sync_status.ts";
import { texts } from "../texts/texts.ts";
import { Attention } from "./attention.tsx";
import { Browsers } from "./browsers.tsx";
import { Deletions } from "./deletions.tsx";
import { DeviceCard } from "./device_card.tsx";
import { Folders } from "./folders.tsx";
import { Invitation } from "./invitation.tsx";
import { useLand } from "./land_picture.tsx";
import { Part } from "./parts.tsx";
import { Programs } from "./programs.tsx";
import { Relays } from "./relays.tsx";
import { isRelay, newsOf } from "./standing.ts";

const COLUMNS = 3; // with so many devices, the place of the next one is a row of its own
const ADDING = spaceId === null ? "pair" : "space invite …";
const COMMANDS = `fractality status\nfractality why\nfractality ${ADDING}\nfractality revoke …\nfractality backup …`;

export function Devices(_: ScreenProps) {
  const { value, problem, refresh } = useAnswer("GET /v1/devices", {}, changesSafety);
  const status = useAnswer("GET /v1/status", {}, changesSafety);
  const deletions = useAnswer("GET /v1/deletions", {}, changesSafety);
  const attention = useAttention(2000);
  const land = useLand();
  if (value === null || status.value === null) {
    return <ErrorLine problem={problem ?? status.problem} onRetry={refresh} />;
  }
  const members = value.items.filter((each) => each.is_this || !each.is_removed);
  const devices = members.filter((each) => !isRelay(each));
  const news = newsOf(members, texts);
  const held = deletions.value?.items ?? [];
  const isEmpty = members.length === 1 && status.value.spaces[0]?.nodes === 0;
  const isRemoved = members.some((each) => each.is_this && each.is_removed);
  const { main, more } = attention?.some(stopsSync) && !isRemoved ? { main: `${texts.shell.attention}.`, more: members.length > 1 ? news.more : null } : news;
  const refreshAll = () => {
    refresh();
    status.refresh();
    deletions.refresh();
  };
  return (
    <div class="devices">
      <Headline {...(more === null || held.length > 0 ? {} : { more })}>{main}</Headline>
      <Deletions held={held} onAnswer={refreshAll} />
      {attention && <Attention entries={attention} />}
      <ul class={`devices-all ${devices.length < COLUMNS || spaceId !== null ? "" : "devices-many"}`}>
        {devices.map((each) => (
          <DeviceCard key={each.id} device={each} land={land} onChange={refreshAll} />
        ))}
        {spaceId === null && (
          <Invitation
            joining={isEmpty || isRemoved ? status.value.device.name : null}
            isAgain={isRemoved}
            onJoined={refreshAll}
          />
        )}
      </ul>
      <div class="devices-parts">
        <Backup />
        <Relays relays={members.filter(isRelay)} onChange={refreshAll} />
        <Folders folders={status.value.folders} onChange={refreshAll} />
        <Browsers />
        <Programs />
        <Part title={spaceWords.shared} about={spaceWords.about}>
          <a href={addressTo("spaces")}>{spaceWords.manage}</a>
        </Part>
      </div>
      <FromScript>{COMMANDS}</FromScript>
    </div>
  );
}
