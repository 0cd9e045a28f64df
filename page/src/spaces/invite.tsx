// Invites a person, or another device of a member, by a text to paste or a code.

import { useEffect, useState } from "preact/hooks";
import { GivenInvitation } from "../actions/internet.tsx";
import { ask } from "../api/client.ts";
import type { Opened } from "../api/schema.ts";
import { readSpaces, type Space } from "../api/spaces.ts";
import { useMinutesUntil, useStanding } from "../devices/invitation.tsx";
import { Choice } from "../shell/choice.tsx";
import { Dialog, Form } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { attempt, tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { roleName, words } from "../shell/space_names.ts";
import { messageOf } from "../texts/messages.ts";
import { day, texts } from "../texts/texts.ts";

const ROLES = ["writer", "reader", "admin"] as const;
const DAYS = 7;
export type InvitedRole = (typeof ROLES)[number];

export interface SpaceInvitation extends Opened {
  member: string;
  role: InvitedRole | undefined;
}

/** Without a role, a member keeps theirs. */
export async function invite(
  { id }: Space,
  member: string,
  role?: InvitedRole,
): Promise<SpaceInvitation> {
  const given = { path: { id }, body: { member, days: DAYS, ...(role && { role }) } };
  return { ...(await ask("POST /v1/spaces/{id}/invitations", given)), member, role };
}

interface InviteFormProps {
  space: Space;
  onInvited: (invitation: SpaceInvitation) => void;
  onClose: () => void;
}

export function InviteForm({ space, onInvited, onClose }: InviteFormProps) {
  const [typed, setTyped] = useState("");
  const [role, setRole] = useState<InvitedRole>("writer");
  const member = typed.trim();
  const isMember = space.members.some(({ name }) => name.toLowerCase() === member.toLowerCase());
  return (
    <Form
      title={words.invite.title(space.name)}
      action={texts.circles.makeTicket}
      canSend={member !== ""}
      onSend={async () => onInvited(await invite(space, member, isMember ? undefined : role))}
      onClose={onClose}
    >
      <Field name={words.invite.member} hint={words.seen} value={typed} onText={setTyped} />
      {isMember ? (
        <p>{words.invite.isMember(member)}</p>
      ) : (
        <Choice name={words.role} options={roleOptions()} chosen={role} onChoose={setRole} />
      )}
      <p class="soft">{words.invite.means}</p>
    </Form>
  );
}

interface CodeProps {
  space: Space;
  invitation: SpaceInvitation;
  onInvited: (invitation: SpaceInvitation) => void;
  onClose: () => void;
}

/** Shows an invitation until it is used. Closing the dialog ends its short code only. */
export function InvitationCode({ space, invitation, onInvited, onClose }: CodeProps) {
  const { member, code, endpoint } = invitation;
  const standing = useStanding(invitation, space.id);
  const minutes = useMinutesUntil(invitation.expires_at);
  const { add } = texts.devices;
  const isOver = standing?.state === "ended";
  const outer = invitation.relay ?? invitation.outer;
  const devices = space.members.find(({ name }) => name === member)?.devices.length ?? 0;
  const [devicesBefore] = useState(devices);
  const hasJoined = standing?.state === "joined" || (isOver && devices > devicesBefore);
  useEffect(() => {
    if (hasJoined) {
      onClose();
      tell(words.invite.joined(member, space.name));
      void readSpaces();
    }
  }, [hasJoined]);
  const close = () => {
    onClose();
    void readSpaces();
    return attempt(() => isOver || ask("DELETE /v1/pairing", { space: space.id }));
  };
  return (
    <Dialog title={words.invite.codeFor(member)} onClose={close}>
      <p class="soft">{words.invite.send(member)}</p>
      <GivenInvitation
        text={invitation.invitation}
        isAnywhere={invitation.anywhere}
        expiresAt={invitation.invitation_expires_at}
        onRenew={async () => onInvited(await invite(space, member, invitation.role))}
      />
      {invitation.transfer_folder && (
        <p>{words.invite.transferFolder(member, invitation.transfer_folder)}</p>
      )}
      <div role="status">
        {!isOver && (
          <>
            <p class="space-code">{code}</p>
            <p class="soft">
              {standing?.state === "joining" ? add.joining(member) : words.invite.how(minutes)}
            </p>
          </>
        )}
        {standing?.cause && standing.cause !== "cancelled" && (
          <p class="device-behind">{messageOf(standing, "detail")}</p>
        )}
      </div>
      {endpoint && !isOver && (
        <p class="faint">
          {words.invite.address} <span class="device-address">{endpoint}</span>
        </p>
      )}
      {outer && !isOver && (
        <p class="faint">
          {add.relay} <span class="device-address">{outer}</span>
        </p>
      )}
      <div class="dialog-ways">
        <Button onClick={close}>{texts.common.close}</Button>
      </div>
    </Dialog>
  );
}

/** The invitations that are not used yet. */
export function OpenInvitations({ space: { id, invitations } }: { space: Space }) {
  const revoke = (name: string) =>
    ask("DELETE /v1/spaces/{id}/invitations/{name}", { path: { id, name } }).then(readSpaces);
  return (
    <>
      {invitations.map(({ member, expires_at }) => (
        <p key={member} class="soft space-invited">
          <span dir="auto">{words.invite.isInvited(member, day(expires_at))}</span>
          <Button kind="text" onClick={() => revoke(member)}>
            {words.invite.revoke}
          </Button>
        </p>
      ))}
    </>
  );
}

export function roleOptions() {
  return ROLES.map((value) => ({
    value,
    name: roleName(value),
    means: words.roles[value]?.means ?? "",
  }));
}
