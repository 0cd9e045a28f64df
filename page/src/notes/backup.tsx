// Backups: one now, or one each day.

import { useState } from "preact/hooks";
import { ask, send, whenBroken } from "../api/client.ts";
import type { SpaceId } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Entry, Part, LeftOut } from "../shell/settings_parts.tsx";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { words as spaceWords } from "../shell/space_names.ts";
import { messageOf } from "../texts/messages.ts";
import { ago, texts } from "../texts/texts.ts";
import { Browse } from "./browse.tsx";
import { download } from "./export.tsx";
import { usePolling } from "../api/polling.ts";
import { browse, words } from "./texts.ts";

export function Backup({ space }: { space: SpaceId }) {
  const { backup } = texts.devices;
  const { value, refresh } = useAnswer("GET /v1/backup/schedule", { space });
  const [attachments, setAttachments] = useState(true);
  const [omitted, setOmitted] = useState<string[]>([]);
  usePolling(refresh);
  const make = async () => {
    const response = await send("GET /v1/backup", { space, query: { attachments } });
    download(await response.blob().catch(whenBroken(undefined)), space, ".backup");
    setOmitted(response.headers.get("Fractality-Omitted-Spaces")?.split(", ") ?? []);
    tell(attachments ? backup.made : words.backups.withoutFiles);
    refresh();
  };
  const schedule = (folder: string | null) => ask("PUT /v1/backup/schedule", { space, body: { folder } }).then(refresh);
  return (
    <Part title={backup.title} about={space === null ? backup.about : spaceWords.backup}>
      {value && <p>{value.backed_up_at === null ? backup.none : backup.last(ago(value.backed_up_at))}</p>}
      {value?.automatic_folder && (
        <ul>
          <Entry name={value.automatic_folder} ways={null}>
            <p>{words.backups.automatic}</p>
          </Entry>
        </ul>
      )}
      {value?.folder && (
        <ul>
          <Entry name={value.folder} ways={<Button onClick={() => schedule(null)}>{words.backups.stop}</Button>}>
            {value.cause ? <p class="device-behind">{words.backups.failed(messageOf(value, "cause"))}</p> : <p>{words.backups.daily}</p>}
          </Entry>
        </ul>
      )}
      {value?.paused_folder && (
        <ul>
          <Entry
            name={value.paused_folder}
            ways={
              <>
                <Button onClick={() => schedule(value.paused_folder ?? null)}>{words.folders.resume}</Button>
                <Button onClick={() => schedule(null)}>{words.backups.stop}</Button>
              </>
            }
          >
            <p class="device-behind">{words.backups.paused}</p>
          </Entry>
        </ul>
      )}
      {value?.folder === null && <Browse name={browse.backups} action={words.backups.add} onChoose={schedule} />}
      {value?.attachments_elsewhere ? <p class="device-behind">{words.backups.elsewhere(value.attachments_elsewhere)}</p> : null}
      <label class="notes-choice">
        <input type="checkbox" checked={attachments} onChange={({ currentTarget }) => setAttachments(currentTarget.checked)} />
        {words.backups.withFiles}
      </label>
      <Button onClick={make}>{backup.make}</Button>
      <LeftOut says={texts.settings.leftOut} section="backup" spaces={omitted} />
    </Part>
  );
}
