// How notes come in and go out: import, notes folders, export, backups.

import type { ScreenProps } from "../screens.ts";
import { FromScript, Headline } from "../shell/pieces.tsx";
import { canEdit } from "../spaces/current.ts";
import { Backup } from "./backup.tsx";
import { Export } from "./export.tsx";
import { NotesFolders } from "./folders.tsx";
import { Import } from "./import.tsx";
import { Places } from "./places.tsx";
import { words } from "./texts.ts";

const COMMANDS = "fractality import …\nfractality folder add …\nfractality export …\nfractality backup …";

export function Notes(_: ScreenProps) {
  return (
    <>
      <Headline more={words.more}>{words.title}</Headline>
      <div class="notes-parts">
        <NotesFolders />
        {canEdit.value && <Import />}
        {canEdit.value && <Places />}
        <Export />
        <Backup />
      </div>
      <FromScript>{COMMANDS}</FromScript>
    </>
  );
}
