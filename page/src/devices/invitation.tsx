// The place of the next device: a code that lets it join, or this one join another.

import { signal } from "@preact/signals";
import { useEffect, useState } from "preact/hooks";
import { ask, isReachable } from "../api/client.ts";
import type { Opened, PairingStanding } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { messageOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { GivenInvitation } from "../actions/internet.tsx";
import { JoinForm } from "./join_form.tsx";

const WAIT_SECONDS = 25;
const TICK_MS = 5000;

/** The code that is shown. It stays while the person looks at other screens. */
const opened = signal<Opened | null>(null);

interface InvitationProps {
  /** The name of this device if it can join another one: it is empty, or was paired before. */
  joining: string | null;
  /** Whether it keeps what it holds. */
  isAgain: boolean;
  onJoined: () => void;
}

export function Invitation({ joining, isAgain, onJoined }: InvitationProps) {
  const [isJoining, setJoining] = useState(false);
  const standing = useStanding(opened.value, null);
  useEffect(() => {
    if (standing?.state === "joined") {
      tell(texts.devices.add.joined(standing.device?.name ?? texts.devices.add.title));
      opened.value = null;
      onJoined();
    }
  }, [standing?.state]);
  const open = async () => {
    opened.value = await ask("POST /v1/pairing", {});
  };
  if (opened.value !== null && standing?.state !== "ended") {
    return <OpenInvitation invitation={opened.value} standing={standing} onRenew={open} />;
  }
  const isOver = opened.value !== null;
  return (
    <li class="device device-next" aria-label={texts.devices.add.title}>
      <div class="device-words">
        <h2>{texts.devices.add.title}</h2>
        {isOver ? (
          <p class="device-behind">{standing?.cause ? messageOf(standing, "detail") : texts.devices.add.over}</p>
        ) : (
          <p class="soft">{texts.devices.add.why}</p>
        )}
        <p class="device-ways">
          <Button kind="main" onClick={open}>
            {isOver ? texts.devices.add.showNew : texts.devices.add.show}
          </Button>
          {joining !== null && (
            <Button kind="text" onClick={() => setJoining(true)}>
              {texts.devices.add.join}
            </Button>
          )}
        </p>
      </div>
      {isJoining && joining !== null && (
        <JoinForm name={joining} isAgain={isAgain} onJoined={onJoined} onClose={() => setJoining(false)} />
      )}
    </li>
  );
}

function OpenInvitation({ invitation, standing, onRenew }: { invitation: Opened; standing: PairingStanding | null; onRenew: () => Promise<void> }) {
  const minutes = useMinutesUntil(invitation.expires_at);
  const { add } = texts.devices;
  const close = async () => {
    await ask("DELETE /v1/pairing", { space: null });
    opened.value = null;
  };
  return (
    <li class="device device-next device-code" aria-label={add.title}>
      <div class="device-words" role="status">
        <p class="kind">{add.title}</p>
        <h2>{invitation.code}</h2>
        {standing?.state === "joining" ? (
          <p>{add.joining(standing.device?.name ?? add.title)}</p>
        ) : (
          <p class="soft">{add.how(minutes)}</p>
        )}
        {standing?.cause && <p class="device-behind">{messageOf(standing, "detail")}</p>}
        {invitation.endpoint && (
          <p class="faint">
            {add.address} <span class="device-address">{invitation.endpoint}</span>
          </p>
        )}
        {(invitation.relay ?? invitation.outer) && (
          <p class="faint">
            {add.relay} <span class="device-address">{invitation.relay ?? invitation.outer}</span>
          </p>
        )}
        <p class="soft">{add.orPaste}</p>
        <GivenInvitation text={invitation.invitation} isAnywhere={invitation.anywhere} expiresAt={invitation.invitation_expires_at} onRenew={onRenew} />
        <p class="device-ways">
          <Button onClick={close}>{texts.common.cancel}</Button>
        </p>
      </div>
    </li>
  );
}

/** Returns what happens with an invitation, as soon as it happens. */
export function useStanding(invitation: Opened | null, space: SpaceId): PairingStanding | null {
  const [standing, setStanding] = useState<PairingStanding | null>(null);
  const canReach = isReachable.value;
  useEffect(() => {
    setStanding(null);
    const aborting = new AbortController();
    const { signal } = aborting;
    const follow = async () => {
      let now = await ask("GET /v1/pairing", { signal, space });
      setStanding(now);
      while (now.state === "open" || now.state === "joining") {
        now = await ask("GET /v1/pairing", { query: { after: now.revision, wait: WAIT_SECONDS }, signal, space });
        setStanding(now);
      }
    };
    if (invitation !== null) {
      follow().catch(() => undefined); // it begins again when the daemon is back
    }
    return () => aborting.abort();
  }, [invitation, canReach]);
  return standing;
}

export function useMinutesUntil(time: string): number {
  const left = () => Math.max(1, Math.ceil((Date.parse(time) - Date.now()) / 60_000));
  const [minutes, setMinutes] = useState(left);
  useEffect(() => {
    setMinutes(left());
    const timer = setInterval(() => setMinutes(left()), TICK_MS);
    return () => clearInterval(timer);
  }, [time]);
  return minutes;
}
