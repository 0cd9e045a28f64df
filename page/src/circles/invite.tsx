// Makes a ticket with which others join a circle.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { CircleDocument, InviteDocument } from "../api/schema.ts";
import { GivenInvitation } from "../actions/internet.tsx";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";

const USES = [1, 5, 20] as const;

export function Invite({ circle }: { circle: CircleDocument }) {
  const [uses, setUses] = useState<number>(1);
  const [invite, setInvite] = useState<InviteDocument | null>(null);
  const [admin, setAdmin] = useState(false);
  const make = async () => {
    setInvite(await ask("POST /v1/circles/{id}/invites", { path: { id: circle.id }, body: { uses, admin } }));
  };
  const revoke = async () => {
    await ask("DELETE /v1/circles/{id}/invites", { path: { id: circle.id } });
    setInvite(null);
    tell(texts.internet.revoked);
  };
  return (
    <section>
      <h2 class="kind">{texts.circles.invite}</h2>
      <p class="faint">{texts.circles.inviteMeans}</p>
      {admin && <p class="soft">{texts.circles.adminMeans}</p>}
      {invite === null ? (
        <div class="circle-invite-ways">
          <label>
            {texts.circles.inviteFor}{" "}
            <select value={uses} onChange={({ currentTarget }) => setUses(Number(currentTarget.value))}>
              {USES.map((count) => (
                <option key={count} value={count}>
                  {texts.circles.persons(count)}
                </option>
              ))}
            </select>
          </label>
          {circle.is_admin && (
            <label class="notes-choice">
              <input type="checkbox" checked={admin} onChange={({ currentTarget }) => setAdmin(currentTarget.checked)} />
              {texts.circles.asAdmin}
            </label>
          )}
          <Button kind="others" onClick={make}>
            {texts.circles.makeTicket}
          </Button>
        </div>
      ) : (
        <>
          <GivenInvitation text={invite.ticket} isAnywhere={invite.anywhere} expiresAt={invite.expires_at} onRenew={make} />
          <p class="faint">{texts.circles.ticketIsGood(texts.circles.persons(invite.uses))}</p>
          <div class="circle-invite-ways">
            <Button onClick={() => setInvite(null)}>{texts.circles.anotherTicket}</Button>
          </div>
        </>
      )}
      <Button kind="text" onClick={revoke}>
        {texts.internet.revokeAll}
      </Button>
    </section>
  );
}
