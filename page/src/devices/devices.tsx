// The person's devices: what each holds, how another one joins, and who else may look.

import { ask } from "../api/client.ts";
import type { SpaceId } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { FolderOffers } from "../notes/offers.tsx";
import { ErrorLine, FromScript, Headline } from "../shell/pieces.tsx";
import type { ScreenProps } from "../shell/route.ts";
import { changesSafety, stopsSync, useAttention, useSyncStatus } from "../api/sync_status.ts";
import { spaceName } from "../shell/space_names.ts";
import { useVault, inVault } from "../api/whole_vault.ts";
import { texts } from "../texts/texts.ts";
import { Attention } from "./attention.tsx";
import { Browsers } from "./browsers.tsx";
import { isSharing } from "../api/spaces.ts";
import { Deletions } from "./deletions.tsx";
import { DeviceCard } from "./device_card.tsx";
import { Invitation } from "./invitation.tsx";
import { isRelay, newsOf } from "./standing.ts";

const commands = (space: SpaceId) => `fractality status\nfractality why\nfractality ${space === null ? "pair" : "space invite …"}\nfractality revoke …`;

export function Devices({ space }: ScreenProps) {
  const { value, problem, refresh } = useAnswer("GET /v1/devices", { space }, changesSafety);
  const status = useSyncStatus(space);
  const readHeld = async (space: SpaceId) => (await ask("GET /v1/deletions", { space })).items.map((each) => ({ ...each, space }));
  const deletions = useVault("deletions", () => inVault(readHeld, space), changesSafety);
  const attention = useAttention(2000)?.filter((each) => (space ?? each.space) === each.space);
  if (value === null || status.value === null) {
    return <ErrorLine problem={problem ?? status.problem} onRetry={refresh} />;
  }
  const members = value.items.filter((each) => each.is_this || !each.is_removed);
  const devices = members.filter((each) => !isRelay(each));
  const unsynced = status.value.unsynced_spaces;
  const news = newsOf(members, texts, unsynced.map(spaceName), space === null && isSharing.value);
  const held = deletions.value ?? [];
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
      <Headline as="h2" {...(more === null || held.length > 0 ? {} : { more })}>{main}</Headline>
      <Deletions held={held} onAnswer={refreshAll} />
      {attention && <Attention entries={attention} />}
      <FolderOffers spaces={[space]} canDecline />
      <ul class="devices-all">
        {devices.map((each) => (
          <DeviceCard space={space} key={each.id} device={each} isPartial={unsynced.length > 0} onChange={refreshAll} />
        ))}
        {space === null && (
          <Invitation
            joining={isEmpty || isRemoved || value.items.length > 1 ? status.value.device.name : null}
            isAgain={isRemoved || !isEmpty}
            onJoined={refreshAll}
          />
        )}
      </ul>
      {space === null && <Browsers />}
      <FromScript space={space}>{commands(space)}</FromScript>
    </div>
  );
}
