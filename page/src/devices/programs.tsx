// Programs that may use the graph: what they may do, and what they did.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { ProgramDocument, ProgramToken } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { changesTokenRequests, useAnswer, useReading } from "../api/use_answer.ts";
import { Dialog, Question } from "../shell/dialogs.tsx";
import { Button } from "../shell/pieces.tsx";
import { addressIn } from "../shell/route.ts";
import { ago, texts } from "../texts/texts.ts";
import { Entry, Part, LeftOut } from "../shell/settings_parts.tsx";
import { AccessSummary } from "./program_access.tsx";
import { ProgramForm, Token } from "./program_form.tsx";
import { TokenRequestList } from "./token_requests.tsx";

const words = texts.access;

type Open = { kind: "form" } | { kind: "token"; made: ProgramToken } | { kind: "uses" | "end"; of: ProgramDocument };

export function Programs({ space }: { space: SpaceId }) {
  const { value, refresh } = useReading("programs", (signal) => ask("GET /v1/programs", { space, signal }), changesTokenRequests);
  const [open, setOpen] = useState<Open | null>(null);
  const { programs } = texts.devices;
  const close = () => setOpen(null);
  return (
    <Part title={programs.title} about={programs.about}>
      {space === null && <LeftOut says={texts.settings.ownPrograms} section="advanced" />}
      <TokenRequestList />
      <ul>
        {value?.items.map((program) => (
          <Entry
            key={program.id}
            name={program.name}
            ways={
              <>
                <Button onClick={() => setOpen({ kind: "uses", of: program })}>{programs.uses}</Button>
                <Button onClick={() => setOpen({ kind: "end", of: program })}>{programs.end}</Button>
              </>
            }
          >
            <AccessSummary of={program} />
            {program.origin !== null && <p>{words.onlyFrom(program.origin)}</p>}
            <p class="faint">{program.used_at === null ? programs.unused : programs.used(ago(program.used_at))}</p>
          </Entry>
        ))}
      </ul>
      <Button onClick={() => setOpen({ kind: "form" })}>{programs.give}</Button>
      {open?.kind === "form" && (
        <ProgramForm
          space={space}
          onClose={() => setOpen((now) => (now?.kind === "form" ? null : now))}
          onMade={(made) => {
            setOpen({ kind: "token", made });
            refresh();
          }}
        />
      )}
      {open?.kind === "token" && <Token made={open.made} onClose={close} />}
      {open?.kind === "uses" && <Uses space={space} program={open.of} onClose={close} />}
      {open?.kind === "end" && (
        <Question
          title={programs.endTitle(open.of.name)}
          means={[programs.endMeans]}
          action={programs.end}
          onClose={close}
          onYes={async () => {
            await ask("DELETE /v1/programs/{id}", { space, path: { id: open.of.id } });
            refresh();
          }}
        />
      )}
    </Part>
  );
}

function Uses({ space, program: { id, name }, onClose }: { space: SpaceId; program: ProgramDocument; onClose: () => void }) {
  const { value } = useAnswer("GET /v1/programs/{id}/uses", { space, path: { id } });
  const { programs } = texts.devices;
  return (
    <Dialog title={programs.usesTitle(name)} onClose={onClose}>
      {value?.items.length === 0 && <p class="soft">{programs.nothing}</p>}
      <ul class="uses">
        {value?.items.map(({ time, request, refused, keys, more }, at) => (
          <li key={`${time} ${at}`}>
            <small class="faint">{ago(time)}</small> <code>{request}</code>{" "}
            {refused && <span class="device-behind">{programs.refused}</span>}
            <p>
              {keys.map((key) => (
                <a key={key} href={addressIn(space, "thought", key)} dir="auto">
                  {key}
                </a>
              ))}
              {more > 0 && <span class="faint">{texts.devices.andMore(more)}</span>}
            </p>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}
