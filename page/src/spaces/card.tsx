// One space with its members, and what the person may do with them.

import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { ask } from "../api/client.ts";
import type { SpaceRequest } from "../api/schema.ts";
import { idOf, readSpaces, type Space } from "../api/spaces.ts";
import { Choice } from "../shell/choice.tsx";
import { Form, Question } from "../shell/dialogs.tsx";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { addressIn, go, settingsOf } from "../shell/route.ts";
import { Entry } from "../shell/settings_parts.tsx";
import { nameOfSpace, roleName, words } from "../shell/space_names.ts";
import { messageOf, sentencesOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import {
  InvitationCode,
  type InvitedRole,
  InviteForm,
  invite,
  OpenInvitations,
  roleOptions,
  type SpaceInvitation,
} from "./invite.tsx";
import { Leave } from "./leave.tsx";

/** `children` are its settings, while they are open. */
export function SpaceCard({ space, children }: { space: Space; children?: ComponentChildren }) {
  const [asked, setAsked] = useState<"invite" | "leave" | null>(null);
  const [invitation, setInvitation] = useState<SpaceInvitation | null>(null);
  const name = nameOfSpace(space);
  const mayManage = abilities.canAdminister && !space.personal && space.role === "admin";
  const close = () => setAsked(null);
  return (
    <section class={space.personal ? "space-card" : "space-card is-shared"} aria-label={name}>
      <h2 dir="auto">
        <a class="space-link" href={addressIn(idOf(space), "home")}>
          {name}
        </a>
      </h2>
      <Standing space={space} />
      <ul>
        {space.members.map((member) => (
          <Member
            key={member.name}
            space={space}
            member={member}
            onInvited={mayManage ? setInvitation : null}
          />
        ))}
      </ul>
      {mayManage && <OpenInvitations space={space} />}
      {abilities.canAdminister && !space.personal && (
        <div class="space-ways">
          {mayManage && (
            <Button kind="others" onClick={() => setAsked("invite")}>
              {words.invite.command}
            </Button>
          )}
          {!space.closed && !children && (
            <Button kind="text" onClick={() => go(...settingsOf(space.id))}>
              {words.settings}
            </Button>
          )}
          <Button kind="text" onClick={() => setAsked("leave")}>
            {words.leave.command}
          </Button>
        </div>
      )}
      {children}
      {asked === "leave" && <Leave space={space} onClose={close} />}
      {invitation ? (
        <InvitationCode
          space={space}
          invitation={invitation}
          onInvited={setInvitation}
          onClose={() => setInvitation(null)}
        />
      ) : (
        asked === "invite" && <InviteForm space={space} onInvited={setInvitation} onClose={close} />
      )}
    </section>
  );
}

/** A space that this device joins as soon as its inviter is online. */
export function RequestCard({ request }: { request: SpaceRequest }) {
  const { id, name, inviter } = request;
  const withdraw = () => ask("DELETE /v1/spaces/requests/{id}", { path: { id } }).then(readSpaces);
  return (
    <section class="space-card" aria-label={name}>
      <h2 dir="auto">{name}</h2>
      <p class="soft" role="status">
        {messageOf(request, "refusal") || texts.internet.waits(name, inviter)}
      </p>
      <div class="space-ways">
        <Button onClick={withdraw}>{texts.internet.withdraw}</Button>
      </div>
    </section>
  );
}

/** A space that only the person's other devices are in. */
export function OtherSpaceCard(props: { id: string; name: string; following: boolean }) {
  const given = { path: { id: props.id } };
  const follow = () => ask("POST /v1/spaces/{id}/follow", { ...given, body: {} }).then(readSpaces);
  const stayOut = () => ask("DELETE /v1/spaces/{id}", given).then(readSpaces);
  return (
    <section class="space-card" aria-label={props.name}>
      <h2 dir="auto">{props.name}</h2>
      <p class="soft">{props.following ? words.follow.joining : words.follow.offered}</p>
      <div class="space-ways">
        {!props.following && <Button onClick={follow}>{words.follow.action}</Button>}
        <Button kind="text" onClick={stayOut}>
          {words.follow.stayOut}
        </Button>
      </div>
    </section>
  );
}

function Standing({ space }: { space: Space }) {
  const { closed, role, personal, notes = 0, files = 0 } = space;
  if (closed || role === "removed") {
    return (
      <p class="device-behind">{closed ? sentencesOf(space, "closed") : words.wasRemovedMore}</p>
    );
  }
  return (
    <p class="soft">
      {words.content(notes, files)}{" "}
      {personal ? words.personalMeans : role === null && words.follow.joining}
    </p>
  );
}

interface MemberProps {
  space: Space;
  member: Space["members"][number];
  /** Null unless the person may invite and remove. */
  onInvited: ((invitation: SpaceInvitation) => void) | null;
}

function Member({ space, member, onInvited }: MemberProps) {
  const { name, role, is_me: isMe, devices } = member;
  const [isRemoving, setRemoving] = useState(false);
  const [newRole, setNewRole] = useState<InvitedRole | null>(null);
  const changeRole = async (to: InvitedRole) => {
    const path = { id: space.id, name };
    await ask("PATCH /v1/spaces/{id}/members/{name}", { path, body: { role: to } });
    await readSpaces();
  };
  const remove = async () => {
    const path = { id: space.id, name };
    await ask("DELETE /v1/spaces/{id}/members/{name}", { path });
    tell(words.remove.done(name));
    await readSpaces();
  };
  const ways = onInvited && (
    <>
      <Button kind="text" onClick={async () => onInvited(await invite(space, name))}>
        {words.invite.device}
      </Button>
      {!isMe && (
        <Button kind="text" onClick={() => setNewRole(role as InvitedRole)}>
          {words.changeRole.command}
        </Button>
      )}
      {!isMe && (
        <Button kind="text" onClick={() => setRemoving(true)}>
          {texts.devices.remove}
        </Button>
      )}
    </>
  );
  const isOnline = devices.some(({ online }) => online);
  const state = isMe ? words.isYou : isOnline ? words.online : words.offline;
  return (
    <>
      <Entry name={name} ways={ways}>
        <p class="faint">{[roleName(role), words.devices(devices.length), state].join(" · ")}</p>
      </Entry>
      {newRole !== null && (
        <Form
          title={words.changeRole.title(name)}
          action={words.changeRole.command}
          canSend={newRole !== role}
          onSend={() => changeRole(newRole)}
          onClose={() => setNewRole(null)}
        >
          <Choice
            name={words.role}
            options={roleOptions()}
            chosen={newRole}
            onChoose={setNewRole}
          />
        </Form>
      )}
      {isRemoving && (
        <Question
          title={words.remove.title(name, space.name)}
          means={words.remove.means}
          action={texts.devices.remove}
          onYes={remove}
          onClose={() => setRemoving(false)}
        />
      )}
    </>
  );
}
