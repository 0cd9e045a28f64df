// Backups: one now, or one each day.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import { spaceId } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Entry, Part } from "../devices/parts.tsx";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { words as spaceWords } from "../spaces/texts.ts";
import { messageOf } from "../texts/messages.ts";
import { ago, texts } from "../texts/texts.ts";
import { Browse } from "./browse.tsx";
import { download } from "./export.tsx";
import { usePolling } from "./polling.ts";
import { browse, words } from "./texts.ts";

export function Backup() {
  const { backup } = texts.devices;
  const { value, refresh } = useAnswer("GET /v1/backup/schedule", {});
  const [attachments, setAttachments] = useState(true);
  usePolling(refresh);
  const make = async () => {
    download(await ask("GET /v1/backup", { query: { attachments } }), ".backup");
    tell(attachments ? backup.made : words.backups.withoutFiles);
    refresh();
  };
  const schedule = (folder: string | null) => ask("PUT /v1/backup/schedule", { body: { folder } }).then(refresh);
  return (
    <Part title={backup.title} about={spaceId === null ? backup.about : spaceWords.backup}>
      {value && <p>{value.backed_up_at === null ? backup.none : backup.last(ago(value.backed_up_at))}</p>}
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
    </Part>
  );
}
