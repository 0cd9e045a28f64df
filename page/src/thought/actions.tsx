// The menu of a note, and the dialog that one of its entries has opened.

import { useState } from "preact/hooks";
import { MenuButton } from "../shell/menu.tsx";
import { usePins } from "../tree/pins.ts";
import { type NoteMenuContext, noteMenu } from "./note_menu.tsx";
import { words } from "./texts.ts";

type Dialog = Parameters<NoteMenuContext["show"]>[0];

export function Actions(given: Omit<NoteMenuContext, "isPinned" | "show">) {
  const [dialog, setDialog] = useState<Dialog | null>(null);
  const isPinned = usePins().some(({ key }) => key === given.node.key);
  const context = { ...given, isPinned, show: (shown: Dialog) => setDialog(() => shown) };
  return (
    <>
      <MenuButton name={words.actions} class="sheet-tool" entries={noteMenu(context)} />
      {dialog?.(() => setDialog(null), context)}
    </>
  );
}
