// Folders that something else carries between the person's machines.

import { useEffect } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { FolderDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { sentencesOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { AddField, Entry, Part, LeftOut } from "../shell/settings_parts.tsx";

const REFRESH_MS = 2000;

export function Folders({ space, folders, onChange }: { space: SpaceId; folders: readonly FolderDocument[]; onChange: () => void }) {
  const { folders: words } = texts.devices;
  // No event tells when a folder has caught up.
  const isBehind = folders.some(({ complete, paused }) => !complete && !paused);
  useEffect(() => {
    const timer = isBehind ? setInterval(onChange, REFRESH_MS) : undefined;
    return () => clearInterval(timer);
  }, [isBehind]);
  const add = async (path: string) => {
    await ask("POST /v1/folders", { space, body: { path, all_spaces: space === null } });
    onChange();
  };
  const leave = async (path: string) => {
    await ask("DELETE /v1/folders", { space, query: { path } });
    tell(words.left, { name: words.undo, run: () => add(path) });
    onChange();
  };
  return (
    <Part title={words.title} about={words.about}>
      <ul>
        {folders.map(({ path, complete, devices, paused, left_out: leftOut, all_spaces: isInherited, ...trouble }) => (
          <Entry
            key={path}
            name={path}
            ways={
              !(space && isInherited) && <>
                {paused && <Button onClick={() => add(path)}>{words.undo}</Button>}
                {!paused && leftOut.length > 0 && <Button onClick={() => add(path)}>{words.includeAll}</Button>}
                <Button onClick={() => leave(path)}>{words.leave}</Button>
              </>
            }
          >
            <p class={complete ? "" : "device-behind"}>{!complete ? words.incomplete : leftOut.length > 0 ? texts.devices.hasPrivate : words.complete}</p>
            <LeftOut says={texts.settings.leftOut} section="away" spaces={leftOut} />
            {trouble.cause && <p class="soft">{sentencesOf(trouble, "cause", "fix")}</p>}
            {devices.length > 0 && <p class="faint">{words.usedBy(devices.join(", "))}</p>}
          </Entry>
        ))}
      </ul>
      <AddField name={words.field} like={words.like} action={words.add} onAdd={add} />
    </Part>
  );
}
