// Folders with notes that are kept in step: how each is, and what it asks.

import { useState } from "preact/hooks";
import { Problem, type SourceChoice, ask } from "../api/client.ts";
import type { NotesFolderDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Entry, Part, LeftOut } from "../shell/settings_parts.tsx";
import { Question } from "../shell/dialogs.tsx";
import { tell, attempt } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { goInstead } from "../shell/route.ts";
import { entriesOf, sentencesOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { confirmIfShared } from "./adding.ts";
import { Browse } from "./browse.tsx";
import { usePolling } from "../api/polling.ts";
import { Reasons } from "./reasons.tsx";
import { browse, words } from "./texts.ts";
import { WhichSource } from "./which_source.tsx";

/** While `isOpening`, it asks for a folder at once, and then shows the notes. */
export function NotesFolders({ space, isOpening }: { space: SpaceId; isOpening: boolean }) {
  const { value, refresh } = useAnswer("GET /v1/notes-folders", { space });
  const [takesNew, setTakesNew] = useState(true);
  const [unclear, setUnclear] = useState<{ path: string; choice: SourceChoice; shares: boolean } | null>(null);
  usePolling(refresh);
  const add = async (path: string, source: string | null, shares: boolean) => {
    try {
      await ask("POST /v1/notes-folders", { space, body: { path, source, new_thoughts: takesNew, share_existing: shares } });
      setUnclear(null);
      if (isOpening) {
        goInstead(space, "home");
      }
    } catch (error) {
      if (error instanceof Problem && error.choice) {
        setUnclear({ path, choice: error.choice, shares });
      } else {
        throw error;
      }
    }
    refresh();
  };
  const choice = (
    <label class="notes-choice">
      <input type="checkbox" checked={takesNew} onChange={({ currentTarget }) => setTakesNew(currentTarget.checked)} />
      {words.folders.takesNew}
    </label>
  );
  return (
    <Part title={words.folders.title} about={words.folders.about}>
      <ul>
        {value?.items.map((folder) => (
          <Folder key={folder.path} space={space} folder={folder} onChange={refresh} />
        ))}
        {unclear && (
          <Entry name={unclear.path} ways={<Button onClick={() => setUnclear(null)}>{texts.common.cancel}</Button>}>
            <WhichSource choice={unclear.choice} onChoose={(source) => add(unclear.path, source, unclear.shares)} />
          </Entry>
        )}
      </ul>
      {space === null && <LeftOut says={words.folders.ownFolders} section="folders" />}
      <Browse kind="main" startsOpen={isOpening} name={browse.notes} action={words.folders.add} onChoose={(path) => confirmIfShared(space, path, (shares) => add(path, null, shares))}>
        {choice}
      </Browse>
    </Part>
  );
}

function Folder({ space, folder, onChange }: { space: SpaceId; folder: NotesFolderDocument; onChange: () => void }) {
  const { path, source, notes, paused, gone, cause } = folder;
  const pause = () => ask("POST /v1/notes-folders/pause", { space, body: { path } }).then(onChange);
  const resume = (deleted: boolean | null) => ask("POST /v1/notes-folders/resume", { space, body: { path, deleted } }).then(onChange);
  const leave = async () => {
    await ask("DELETE /v1/notes-folders", { space, query: { path } });
    const body = { path, source, new_thoughts: folder.new_thoughts, settings: folder.settings ?? false, plugins: folder.plugins ?? false, status_note: folder.status_note ?? false };
    tell(words.folders.left, { name: texts.common.undo, run: () => ask("POST /v1/notes-folders", { space, body }) });
    onChange();
  };
  const vaults = useAnswer("GET /v1/notes-folders", { space: null }).value?.items;
  const hasOwnStatus = space === null || vaults?.every((vault) => !["/", "\\"].some((slash) => path.startsWith(vault.path + slash)));
  const [isUnsharing, setUnsharing] = useState(false);
  const unshare = async () => {
    await ask("POST /v1/spaces/unshare", { body: { path } });
    tell(words.folders.unshared);
    onChange();
  };
  const ways = (
    <>
      <Button onClick={paused ? () => resume(null) : pause}>{paused ? words.folders.resume : words.folders.pause}</Button>
      <Button onClick={leave}>{words.folders.leave}</Button>
      {space !== null && <Button onClick={() => setUnsharing(true)}>{words.folders.unshare}</Button>}
    </>
  );
  const lines = (field: "left_out" | "remarks") => entriesOf(folder, field).map(([name, why]) => `${name}: ${why}`);
  const answerErased = (deletes: boolean) => ask("POST /v1/notes-folders/resume", { space, body: { path, delete_erased: deletes } }).then(onChange);
  const hasErased = gone === 0 && (folder.erased_files ?? []).length > 0;
  const choice = (name: "settings" | "plugins" | "status_note") => (
    <label class="notes-choice">
      <input type="checkbox" checked={folder[name] ?? false} onChange={({ currentTarget }) => attempt(() => ask("PATCH /v1/notes-folders", { space, body: { path, [name]: currentTarget.checked } }).finally(onChange))} />
      {words.folders[name]}
    </label>
  );
  const [leftOut, remarks] = [lines("left_out"), lines("remarks")];
  const missingDisks = Object.keys(folder.left_out).filter((name) => folder.messages?.[`left_out/${name}`]?.code === "notes_folder.missing_disk");
  const forgetDisk = (name: string) => ask("POST /v1/notes-folders/forget-disk", { body: { path: `${path}/${name}`, deleted: false } }).then(onChange);
  return (
    <Entry name={path} ways={ways}>
      {cause === null && <p>{folder.in_step ? words.folders.inStep(notes) : words.folders.busy}</p>}
      {folder.stalled_with?.map((name) => (
        <p key={name} class="device-behind">
          {words.folders.stalled(name)}
        </p>
      ))}
      {/* Here are buttons for what the fix says in commands. */}
      {cause !== null && <p class="device-behind">{paused || gone > 0 || hasErased ? sentencesOf(folder, "cause") : sentencesOf(folder, "cause", "fix")}</p>}
      {gone > 0 && (
        <div class="notes-ways">
          <Button kind="main" onClick={() => resume(false)}>
            {words.folders.restore}
          </Button>
          <Button onClick={() => resume(true)}>{folder.messages?.cause?.code === "notes_folder.thoughts_deleted" ? words.folders.deleteHere : words.folders.deleted}</Button>
        </div>
      )}
      {hasErased && (
        <div class="notes-ways">
          <Button onClick={() => answerErased(false)}>{words.folders.syncErased}</Button>
          <Button onClick={() => answerErased(true)}>{words.folders.deleteErased}</Button>
        </div>
      )}
      <Reasons title={words.folders.gone(gone)} lines={[...(folder.gone_files ?? [])]} />
      <Reasons title={words.folders.leftOut(leftOut.length)} lines={leftOut} />
      {missingDisks.map((name) => (
        <div key={name} class="notes-ways">
          <Button onClick={() => forgetDisk(name)}>{words.folders.forgetDisk(name)}</Button>
        </div>
      ))}
      <Reasons title={words.folders.remarks(remarks.length)} lines={remarks} />
      {space === null && choice("settings")}
      {space === null && choice("plugins")}
      {hasOwnStatus && choice("status_note")}
      {isUnsharing && <Question title={words.folders.unshareTitle} means={[path, words.folders.unshareMeans]} action={words.folders.unshare} onYes={unshare} onClose={() => setUnsharing(false)} />}
    </Entry>
  );
}
