// Who is in a circle, and how people come in and go.

import { useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { ask } from "../api/client.ts";
import type { CircleDocument, MemberDocument } from "../api/schema.ts";
import { Question } from "../shell/dialogs.tsx";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { Invite } from "./invite.tsx";

/** Something final: what it is called, what it means, and how it is done. */
interface Step {
  title: string;
  means: readonly string[];
  name: string;
  run: () => Promise<unknown>;
}

export function People({ circle }: { circle: CircleDocument }) {
  const [step, setStep] = useState<Step | null>(null);
  const isActive = circle.state === "active";
  return (
    <div class="circle-people">
      <ul>
        {circle.members.map((member) => (
          <Member key={member.id} circle={circle} member={member} onStep={setStep} />
        ))}
      </ul>
      {isActive && abilities.canAdminister && (
        <div>
          <Invite circle={circle} />
          <section>
            <h2 class="kind">{texts.circles.leave}</h2>
            <p class="faint">{texts.circles.leaveMeans}</p>
            <Button onClick={() => setStep(leaving(circle))}>{texts.circles.leaveAsk}</Button>
          </section>
        </div>
      )}
      {step && (
        <Question
          title={step.title}
          means={step.means}
          action={step.name}
          kind="others"
          onYes={step.run}
          onClose={() => setStep(null)}
        />
      )}
    </div>
  );
}

interface MemberProps {
  circle: CircleDocument;
  member: MemberDocument;
  onStep: (step: Step) => void;
}

function Member({ circle, member, onStep }: MemberProps) {
  const { alias, is_me, role, state, vouched, online, contributions } = member;
  const isThere = state === "member";
  const mayDecide = abilities.canAdminister && circle.is_admin && isThere && !is_me;
  return (
    <li class={isThere ? "circle-member" : "circle-member circle-member-gone"}>
      <span class={online || is_me ? "circle-presence circle-presence-on" : "circle-presence"} aria-hidden="true" />
      <div>
        <strong dir="auto">{alias}</strong> {is_me && <small>{texts.circles.you}</small>}{" "}
        {isThere && role !== "member" && <small>{texts.circles.admin}</small>}
        <p class="faint">
          {cameBy(circle, member)} {isThere && texts.circles.toldCount(contributions)}{" "}
          {isThere && !is_me && (online ? texts.circles.linked : texts.circles.away)}
        </p>
      </div>
      {mayDecide && (
        <span class="circle-member-ways">
          {!vouched && role !== "founder" && (
            <Button onClick={() => onStep(vouching(circle, member))}>{texts.circles.vouch}</Button>
          )}
          {role === "member" && (
            <Button onClick={() => onStep(promoting(circle, member))}>{texts.circles.makeAdmin}</Button>
          )}
          <Button onClick={() => onStep(removing(circle, member))}>{texts.circles.remove}</Button>
        </span>
      )}
    </li>
  );
}

/** Returns how somebody came into the circle, or that they are gone. */
function cameBy({ members }: CircleDocument, { inviter, state, vouched }: MemberDocument): string {
  if (state !== "member") {
    return state === "left" ? texts.circles.hasLeft : texts.circles.wasRemoved;
  }
  const host = members.find(({ id }) => id === inviter);
  const came = host === undefined ? texts.circles.founded : texts.circles.invitedBy(host.is_me ? null : host.alias);
  return vouched ? `${came} ${texts.circles.vouched}` : came;
}

function vouching({ id }: CircleDocument, { id: person, alias }: MemberDocument): Step {
  return {
    title: texts.circles.vouchFor(alias),
    means: texts.circles.vouchMeans,
    name: texts.circles.vouch,
    run: () => ask("POST /v1/circles/{id}/members/{person}/vouch", { path: { id, person } }),
  };
}

function promoting({ id }: CircleDocument, { id: person, alias }: MemberDocument): Step {
  return {
    title: texts.circles.makeThemAdmin(alias),
    means: [texts.circles.adminMeans],
    name: texts.circles.makeAdmin,
    run: () => ask("POST /v1/circles/{id}/members/{person}/admin", { path: { id, person } }),
  };
}

/** Returns what stays of an admin who leaves or is removed. */
function staying({ has_guests }: CircleDocument): string[] {
  return [texts.circles.decisionsStay, ...(has_guests ? [texts.circles.roundStays] : [])];
}

function removing(circle: CircleDocument, { id: person, alias, role }: MemberDocument): Step {
  const { id } = circle;
  return {
    title: texts.circles.removeThem(alias),
    means: [...texts.circles.removeMeans, ...(role === "member" ? [] : staying(circle))],
    name: texts.circles.remove,
    run: () => ask("DELETE /v1/circles/{id}/members/{person}", { path: { id, person } }),
  };
}

function leaving(circle: CircleDocument): Step {
  const { id, name, is_admin, successor } = circle;
  return {
    title: texts.circles.leaveThis(name),
    means: [...(successor ? [texts.circles.onlyAdmin(name, successor)] : []), ...texts.circles.leaveMore, ...(is_admin ? staying(circle) : [])],
    name: texts.circles.leave,
    run: async () => {
      await ask("DELETE /v1/circles/{id}", { path: { id } });
      tell(texts.circles.leftNow(name));
    },
  };
}
