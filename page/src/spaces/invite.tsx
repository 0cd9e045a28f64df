// Invites a person, or another device of a member, by a code.

import { useEffect, useState } from "preact/hooks";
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
import { texts } from "../texts/texts.ts";

const ROLES = ["writer", "reader", "admin"] as const;
export type InvitedRole = (typeof ROLES)[number];

export interface SpaceInvitation extends Opened {
  member: string;
}

/** Without a role, a member keeps theirs. */
export async function invite(
  { id }: Space,
  member: string,
  role?: InvitedRole,
): Promise<SpaceInvitation> {
  const given = { path: { id }, body: { member, ...(role && { role }) } };
  return { ...(await ask("POST /v1/spaces/{id}/invitations", given)), member };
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
      action={texts.devices.add.show}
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
  onClose: () => void;
}

/** Shows the code until it is used. Closing the dialog ends the invitation. */
export function InvitationCode({ space, invitation, onClose }: CodeProps) {
  const { member, code, endpoint } = invitation;
  const standing = useStanding(invitation, space.id);
  const minutes = useMinutesUntil(invitation.expires_at);
  const { add } = texts.devices;
  const isOver = standing?.state === "ended";
  const outer = invitation.relay ?? invitation.outer;
  useEffect(() => {
    if (standing?.state === "joined") {
      onClose();
      tell(words.invite.joined(member, space.name));
      void readSpaces();
    }
  }, [standing?.state]);
  const cancel = () => {
    onClose();
    return attempt(() => isOver || ask("DELETE /v1/pairing", { space: space.id }));
  };
  return (
    <Dialog title={words.invite.codeFor(member)} onClose={cancel}>
      <div role="status">
        {isOver ? (
          <p class="device-behind">{add.over}</p>
        ) : (
          <>
            <p class="space-code">{code}</p>
            <p class="soft">
              {standing?.state === "joining" ? add.joining(member) : words.invite.how(minutes)}
            </p>
          </>
        )}
        {standing?.cause && <p class="device-behind">{messageOf(standing, "detail")}</p>}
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
        <Button onClick={cancel}>{isOver ? texts.common.close : texts.common.cancel}</Button>
      </div>
    </Dialog>
  );
}

export function roleOptions() {
  return ROLES.map((value) => ({
    value,
    name: roleName(value),
    means: words.roles[value]?.means ?? "",
  }));
}
