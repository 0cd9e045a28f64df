// Stands in place of the devices: how the phone is linked, what only it has, and what it keeps.

import { useEffect, useState } from "preact/hooks";
import { Part } from "../shell/settings_parts.tsx";
import { Question } from "../shell/dialogs.tsx";
import { Button, Headline } from "../shell/pieces.tsx";
import { Attention } from "../devices/attention.tsx";
import { useSyncStatus } from "../api/sync_status.ts";
import { safety } from "../frame/status_line.tsx";
import { vaultSpaces } from "../api/spaces.ts";
import { keptCount, keptNotes, megabytes, refresh, setSize } from "./kept.ts";
import { link, unpair, way } from "./linking.ts";
import { localNetworkAccess } from "./local_network.ts";
import { allSkipped } from "./outbox.ts";
import { connectionText, useAge, waitingCount } from "./parts.tsx";
import { Skipped } from "./skipped.tsx";
import { words } from "./texts.ts";
import { Waiting } from "./waiting.tsx";

const SIZES = [1, 10, 50, 200];

export function ThisPhone() {
  const status = useSyncStatus(null).value;
  const [isLeaving, setLeaving] = useState(false);
  const [age, count] = [useAge(), waitingCount()];
  const [isDenied, setDenied] = useState(false);
  useEffect(() => void keptNotes(null), []);
  useEffect(() => void localNetworkAccess().then((state) => setDenied(state === "denied")), [way.value]);
  const resize = async (size: number) => {
    await setSize(size);
    vaultSpaces.value.forEach((space) => link.value && refresh(link.value, space, null).catch(() => undefined));
  };
  return (
    <div class="devices">
      <Headline as="h2" more={connectionText()}>{count > 0 ? words.waiting(count) : allSkipped.value.length > 0 ? words.someSkipped : words.allGiven}</Headline>
      {isDenied && way.value !== "door" && <p class="error-line">{words.networkDenied}</p>}
      <div class="devices-parts">
        {allSkipped.value.length > 0 && <Skipped />}
        {count > 0 && <Waiting />}
        <Part title={words.kept} about={`${words.keptAbout(keptCount.value)} ${link.value ? "" : age}`}>
          <p class="phone-sizes">
            {SIZES.map((size) => (
              <Button key={size} kind={size === megabytes.value ? "main" : "quiet"} isPressed={size === megabytes.value} onClick={() => resize(size)}>
                {`${size} MB`}
              </Button>
            ))}
          </p>
        </Part>
        <Part title={status?.device.name ?? words.computer} about={words.computerAbout}>
          {status && link.value && count === 0 && <p>{safety(status)}</p>}
          {status?.attention && link.value && <Attention entries={status.attention} />}
          <Button onClick={() => setLeaving(true)}>{words.unpair}</Button>
        </Part>
      </div>
      {isLeaving && <Question title={words.unpair} means={words.unpairMeans} action={words.unpair} onYes={unpair} onClose={() => setLeaving(false)} />}
    </div>
  );
}
