// The menu of a note, and the dialog that one of its entries has opened.

import { useLayoutEffect, useState } from "preact/hooks";
import { useCountedReading } from "../actions/pulses.ts";
import { ask } from "../api/client.ts";
import { useReading } from "../api/use_answer.ts";
import { noteActions } from "../editor/open_note.ts";
import { isSubmenu, MenuButton } from "../shell/menu.tsx";
import { activePane } from "../shell/panes.ts";
import { usePins } from "../tree/pins.ts";
import { useOpened } from "./life.tsx";
import { type NoteMenuContext, noteMenu } from "./note_menu.tsx";
import { words } from "./texts.ts";

type Dialog = Parameters<NoteMenuContext["show"]>[0];

export function Actions(given: Omit<NoteMenuContext, "isPinned" | "hasFolders" | "show">) {
  const [dialog, setDialog] = useState<Dialog | null>(null);
  const isPinned = usePins(given.node.space).some(({ key }) => key === given.node.key);
  const hasSource = given.node.source !== undefined;
  const findFolders = async (signal: AbortSignal) =>
    hasSource || (await ask("GET /v1/tree", { space: given.node.space, signal })).items.length > 0;
  const hasFolders = useReading(`${hasSource}`, findFolders).value ?? hasSource;
  const context = {
    ...given,
    isPinned,
    hasFolders,
    show: (shown: Dialog) => setDialog(() => shown),
  };
  const entries = noteMenu(context);
  const commands = entries.flatMap((entry) => (isSubmenu(entry) ? entry.items : [entry]));
  const isActive = activePane.value === given.pane;
  useOpened(isActive ? given.node : null);
  useCountedReading(given.node);
  useLayoutEffect(() => {
    if (isActive) {
      noteActions.value = commands;
    }
    return () => {
      if (noteActions.peek() === commands) {
        noteActions.value = [];
      }
    };
  });
  return (
    <>
      <MenuButton name={words.actions} class="sheet-tool" entries={entries} />
      {dialog?.(() => setDialog(null), context)}
    </>
  );
}
