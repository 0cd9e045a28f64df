// The switch "Connect over the internet", and what an invitation says of its reach.

import { useState } from "preact/hooks";
import { type Answer, ask } from "../api/client.ts";
import { useAnswer, useReading } from "../api/use_answer.ts";
import { copy } from "../shell/copying.ts";
import { attempt } from "../shell/notice.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { clock, day, texts } from "../texts/texts.ts";

const words = texts.internet;

export type Invitation = Answer<"POST /v1/invitations/read">;

interface SwitchProps {
  /** The ntfy servers of an invitation, which turning it on adds. */
  invitedAt?: string[];
  /** Whether it is left out if it is on already. */
  isOffer?: boolean;
  onChange?: () => unknown;
}

export function InternetSwitch({ invitedAt = [], isOffer = false, onChange }: SwitchProps) {
  const { value, refresh } = useAnswer("GET /v1/internet", {});
  const [chosen, setChosen] = useState<boolean | null>(null);
  if (value === null || (isOffer && value.enabled && chosen === null)) {
    return null;
  }
  const choose = async (enabled: boolean) => {
    setChosen(enabled);
    try {
      await ask("PATCH /v1/internet", { body: { enabled, invited_at: enabled ? invitedAt : [] } });
    } catch (error) {
      setChosen(!enabled);
      throw error;
    }
    refresh();
    await onChange?.();
  };
  const servers = invitedAt.length > 0 ? invitedAt : value.ntfy_servers.map(({ url }) => url);
  return (
    <div class="internet-switch">
      <label class="notes-choice">
        <input
          type="checkbox"
          checked={chosen ?? (value.enabled && invitedAt.length === 0)}
          onChange={({ currentTarget }) => attempt(() => choose(currentTarget.checked))}
        />
        {words.name}
      </label>
      <p class="faint">{words.servers(servers.join(", "), value.stun_server)}</p>
    </div>
  );
}

function reach(isAnywhere: boolean, expiresAt: string): string {
  const until = `${day(expiresAt)}, ${clock(expiresAt)}`;
  return isAnywhere ? words.anywhere(until) : words.nearby(until);
}

interface GivenProps {
  text: string;
  isAnywhere: boolean;
  expiresAt: string;
  /** Makes the invitation again, because the switch has changed. */
  onRenew: () => Promise<unknown>;
}

/** An invitation to send to somebody. */
export function GivenInvitation({ text, isAnywhere, expiresAt, onRenew }: GivenProps) {
  return (
    <div class="invitation">
      <textarea
        readOnly
        rows={3}
        aria-label={words.invitation}
        value={text}
        onFocus={({ currentTarget }) => currentTarget.select()}
      />
      <p class="soft">{reach(isAnywhere, expiresAt)}</p>
      {!isAnywhere && <InternetSwitch isOffer onChange={onRenew} />}
      <Button kind="others" onClick={() => copy(text)}>
        {words.copy}
      </Button>
    </div>
  );
}

/** Reads the invitation in a pasted text; null for a short code. Nobody is contacted. */
export function usePasted(text: string) {
  const code = /fractality[\s>\u2010-\u2015-]+(device|space|circle)/i.test(text) ? text : "";
  return useReading(code, async (signal) =>
    code === "" ? null : await ask("POST /v1/invitations/read", { body: { code }, signal }),
  );
}

/** Says what a pasted invitation is for, and offers the switch if it needs that. */
export function PastedFacts({ pasted }: { pasted: ReturnType<typeof usePasted> }) {
  const { value, problem } = pasted;
  if (problem !== null || value === null || value.kind === "code") {
    return <ErrorLine problem={problem} />;
  }
  return (
    <div class="invitation" key={value.code}>
      <p dir="auto">
        <strong>{words.kinds[value.kind](value.name)}</strong>
      </p>
      {value.expires_at && <p class="soft">{reach(value.anywhere, value.expires_at)}</p>}
      {value.transfer_folder && <p>{words.transferFolder(value.transfer_folder)}</p>}
      {value.needed_servers.length > 0 && <InternetSwitch invitedAt={value.needed_servers} />}
    </div>
  );
}
