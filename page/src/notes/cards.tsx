// Tells what a restore has left to do, and if a notes folder of any space waits for the person.

import { restored } from "../api/setup.ts";
import { Button } from "../shell/pieces.tsx";
import { addressTo, settingsOf } from "../shell/route.ts";
import { useAttention, stopsSync } from "../api/sync_status.ts";
import { texts } from "../texts/texts.ts";
import { nameOnDisk } from "./browse.tsx";
import { ResumeAll } from "./paused.tsx";

const words = texts.paused;

export function FolderCards() {
  const entries = useAttention() ?? [];
  const waiting = entries.filter((each) => each.kind === "notes_folder" && stopsSync(each) && !each.after_restore && each.messages?.["fix"]?.code !== "notes_folder.paused.fix");
  const lacking = (restored.value?.missing?.length ?? 0) + (restored.value?.damaged?.length ?? 0);
  return (
    <>
      {lacking > 0 && (
        <p class="card">
          {words.lacking(lacking)} <Button onClick={() => (restored.value = null)}>{words.close}</Button>
        </p>
      )}
      {entries.some((each) => each.after_restore) && (
        <div class="card">
          {words.all} <ResumeAll />
        </div>
      )}
      {waiting.map(({ space, subject }) => (
        <p key={subject} class="card">
          <a href={addressTo(...settingsOf(space, "folders"))}>{texts.shell.folderWaits(nameOnDisk(subject))}</a>
        </p>
      ))}
    </>
  );
}
