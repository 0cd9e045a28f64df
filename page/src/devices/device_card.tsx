// One device: what it lacks and why, and what to do about it.

import { useEffect, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { DeviceDocument, MissingNodes } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { tell } from "../shell/notice.tsx";
import { Button, ThoughtLine } from "../shell/pieces.tsx";
import { isAdmin } from "../api/spaces.ts";
import { messageOf, sentencesOf } from "../texts/messages.ts";
import { ago, texts } from "../texts/texts.ts";
import { NameForm } from "./name_form.tsx";
import { Removal } from "./removal.tsx";
import { isNew, standingOf, wayOf } from "./standing.ts";

const FEW = 3; // thoughts that are named on the card itself

interface DeviceCardProps {
  space: SpaceId;
  device: DeviceDocument;
  /** Whether a shared space is not synced, so that this card cannot speak for all notes. */
  isPartial: boolean;
  onChange: () => void;
}

type Asked = "rename" | "remove" | null;

export function DeviceCard({ space, device, isPartial, onChange }: DeviceCardProps) {
  const [asked, setAsked] = useState<Asked>(null);
  const missing = useMissing(space, device);
  const path = { id: device.id };
  const close = () => setAsked(null);
  return (
    <li class="device" aria-label={device.name}>
      <div class="device-words">
        <h2 dir="auto">{device.name}</h2>
        {device.is_this ? <p>{texts.devices.holdsThis}</p> : <OtherStanding device={device} isPartial={isPartial} />}
        {missing && <Missing space={space} device={device} missing={missing} />}
        <p class="device-ways">
          {!device.is_this && (device.cause !== null || !device.safe) && (
            <Button onClick={() => tryNow(space, device)}>{texts.devices.tryNow}</Button>
          )}
          {(device.is_this || isAdmin(space)) && (
            <Button kind="text" onClick={() => setAsked("rename")}>
              {texts.common.rename}
            </Button>
          )}
          {!device.is_this && isAdmin(space) && (
            <Button kind="text" onClick={() => setAsked("remove")}>
              {texts.devices.remove}
            </Button>
          )}
        </p>
      </div>
      {asked === "rename" && (
        <NameForm
          name={device.name}
          onClose={close}
          onName={async (name) => {
            await ask("PATCH /v1/devices/{id}", { space, path, body: { name } });
            onChange();
          }}
        />
      )}
      {asked === "remove" && <Removal space={space} device={device} onRemoved={onChange} onClose={close} />}
    </li>
  );
}

/** What another device has acknowledged, and if there is trouble, its cause and what helps. */
export function OtherStanding({ device, isPartial }: { device: DeviceDocument; isPartial?: boolean }) {
  const { text, isTrouble } = standingOf(device, texts);
  const way = wayOf(device, texts);
  return (
    <>
      <p class={isTrouble ? "device-behind" : ""}>{isPartial && text === texts.devices.hasAll ? texts.devices.hasPrivate : text}</p>
      {way && <p class="soft">{way}</p>}
      {device.cause && <p class="soft">{sentencesOf(device, "cause", "fix")}</p>}
      {device.last_ack && <p class="faint">{texts.devices.confirmed(ago(device.last_ack))}</p>}
    </>
  );
}

function Missing({ space, device, missing: { items, complete } }: { space: SpaceId; device: DeviceDocument; missing: MissingNodes }) {
  const [isOpen, setOpen] = useState(false);
  const more = items.length - FEW;
  return (
    <>
      <Thoughts space={space} items={items.slice(0, FEW)} />
      {more > 0 && (
        <Button kind="text" onClick={() => setOpen(true)}>
          {complete ? texts.devices.andMore(more) : texts.devices.andOthers}
        </Button>
      )}
      {isOpen && (
        <Dialog title={texts.devices.missing(device.name)} onClose={() => setOpen(false)}>
          <p class="soft">{texts.devices.missingMore}</p>
          <Thoughts space={space} items={items} />
          {!complete && <p class="faint">{texts.devices.andOthers}</p>}
        </Dialog>
      )}
    </>
  );
}

function Thoughts({ space, items }: Pick<MissingNodes, "items"> & { space: SpaceId }) {
  return (
    <ul class="device-missing">
      {items.map((node) => (
        <li key={node.key}>
          <ThoughtLine space={space} node={{ ...node, energy: { atp: node.atp } }} />
        </li>
      ))}
    </ul>
  );
}

/** Returns which thoughts a device lacks; null while it lacks none, or still all of them. */
function useMissing(space: SpaceId, device: DeviceDocument): MissingNodes | null {
  const [missing, setMissing] = useState<MissingNodes | null>(null);
  const { id, pending_out: count } = device;
  const isBehind = !device.is_this && count > 0 && !isNew(device);
  useEffect(() => {
    const aborting = new AbortController();
    if (isBehind) {
      ask("GET /v1/devices/{id}/missing", { space, path: { id }, signal: aborting.signal }).then(
        setMissing,
        () => undefined, // the number of changes is there without the names
      );
    } else {
      setMissing(null);
    }
    return () => aborting.abort();
  }, [id, isBehind, count]);
  return isBehind ? missing : null;
}

async function tryNow(space: SpaceId, { id, name }: DeviceDocument): Promise<void> {
  const { paused, devices } = await ask("POST /v1/sync", { space, body: {} });
  if (paused) {
    const resume = () => ask("POST /v1/sync", { space, body: { paused: false, all_spaces: true } });
    tell(texts.devices.paused, { name: texts.devices.resume, run: resume });
    return;
  }
  const plan = devices.find((each) => each.id === id);
  if (plan !== undefined) {
    tell(texts.devices.tried(name, messageOf(plan, "plan")));
  }
}
