// The person's devices: what each holds, how another one joins, and who else may look.

import { spaceId } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { FolderOffers } from "../notes/offers.tsx";
import type { ScreenProps } from "../screens.ts";
import { ErrorLine, FromScript, Headline } from "../shell/pieces.tsx";
import { changesSafety, stopsSync, useAttention } from "../shell/sync_status.ts";
import { texts } from "../texts/texts.ts";
import { Attention } from "./attention.tsx";
import { Browsers } from "./browsers.tsx";
import { Deletions } from "./deletions.tsx";
import { DeviceCard } from "./device_card.tsx";
import { Invitation } from "./invitation.tsx";
import { isRelay, newsOf } from "./standing.ts";

const adding = () => spaceId === null ? "pair" : "space invite …";
const commands = () => `fractality status\nfractality why\nfractality ${adding()}\nfractality revoke …`;

export function Devices(_: ScreenProps) {
  const { value, problem, refresh } = useAnswer("GET /v1/devices", {}, changesSafety);
  const status = useAnswer("GET /v1/status", {}, changesSafety);
  const deletions = useAnswer("GET /v1/deletions", {}, changesSafety);
  const attention = useAttention(2000);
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
      <Headline as="h2" {...(more === null || held.length > 0 ? {} : { more })}>{main}</Headline>
      <Deletions held={held} onAnswer={refreshAll} />
      {attention && <Attention entries={attention} />}
      <FolderOffers canDecline />
      <ul class="devices-all">
        {devices.map((each) => (
          <DeviceCard key={each.id} device={each} onChange={refreshAll} />
        ))}
        {spaceId === null && (
          <Invitation
            joining={isEmpty || isRemoved || value.items.length > 1 ? status.value.device.name : null}
            isAgain={isRemoved || !isEmpty}
            onJoined={refreshAll}
          />
        )}
      </ul>
      <Browsers />
      <FromScript>{commands()}</FromScript>
    </div>
  );
}
