// What the palette offers.

import { ask } from "../api/client.ts";
import { spaceId } from "../api/space.ts";
import { newMap } from "../mind_map/new_map.ts";
import { words as mapWords } from "../mind_map/texts.ts";
import { dialog, hasTree, hidesTitles, opened } from "../shell/beside.ts";
import { openToday, toggleTree } from "../shell/keys.ts";
import { tell } from "../shell/notice.tsx";
import { go } from "../shell/route.ts";
import { undoByKey } from "../shell/undo.ts";
import { isWhole } from "../shell/whole.ts";
import { canEdit } from "../spaces/current.ts";
import { moveCommands } from "../spaces/move.tsx";
import { texts } from "../texts/texts.ts";
import { outputCommands } from "../thought/open_note.ts";
import { toggleOutline } from "../thought/outline_state.ts";
import { words as noteWords } from "../thought/texts.ts";
import { arranging, askToMove } from "../tree/arranging.ts";
import { setPinned } from "../tree/pins.ts";
import { arrange } from "../tree/texts.ts";
import { words } from "./texts.ts";

export interface Command {
  name: string;
  keys?: string;
  run: () => unknown;
}

/** Returns the commands that fit now; `pinned` has the keys of the pinned thoughts. */
export function commands(pinned: readonly string[]): Command[] {
  const { does } = words;
  const { kinds } = texts.alive;
  return [
    { name: canEdit.value ? texts.say.name : texts.say.onlyFind, keys: "/", run: () => go("say") },
    ...ifEditing({ name: does.today, keys: "Alt+T", run: openToday }, { name: mapWords.newMap, run: newMap }),
    ...(opened.value === null ? [] : ofThought(opened.value.key, pinned)),
    ...(opened.value === null ? [] : [{ name: noteWords.outline, run: toggleOutline }, ...outputCommands(opened.value)]),
    ...ifEditing(...ofFolders()),
    { name: hasTree.value ? does.hideTree : does.showTree, keys: "Alt+B", run: toggleTree },
    ...[...ifEditing(does.import), does.folders, ...ifEditing(arrange.places.command), does.export, does.backups].map((name) => ({ name, run: () => go("notes") })),
    ...ifEditing({ name: does.undo, keys: `${words.control}+Z`, run: undoByKey }),
    { name: does.goTo(texts.shell.land), keys: "Escape", run: () => go("land") },
    ...Object.entries(kinds).map(([kind, { name }]) => ({ name: does.goTo(name), run: () => go("alive", kind) })),
    { name: does.goTo(texts.alive.weeks), run: () => go("time") },
    ...(spaceId === null ? [{ name: does.goTo(texts.circles.name), run: () => go("circles") }] : []),
    { name: does.goTo(texts.shell.spaces), run: () => go("spaces") },
    { name: does.goTo(texts.shell.devices), run: () => go("devices") },
    { name: hidesTitles.value ? does.showTitles : does.hideTitles, run: () => (hidesTitles.value = !hidesTitles.value) },
    { name: does.keys, keys: "?", run: () => (dialog.value = "keys") },
  ];
}

function ifEditing<T>(...entries: T[]): T[] {
  return canEdit.value ? entries : [];
}

function ofFolders(): Command[] {
  const node = opened.value;
  return [
    ...(node === null ? [] : [{ name: arrange.move, run: () => askToMove([node]) }, ...moveCommands(node)]),
    { name: arrange.newNoteIn, run: () => (arranging.value = { what: "note", folder: null }) },
    { name: arrange.newFolder, run: () => (arranging.value = { what: "folder", folder: null }) },
  ];
}

function ofThought(key: string, pinned: readonly string[]): Command[] {
  const { does } = words;
  const isPinned = pinned.includes(key);
  const makeTemplate = async () => {
    await ask("PUT /v1/daily-notes/template", { body: { key } });
    tell(words.isTemplate);
  };
  return [
    { name: isWhole.value ? does.beside : does.whole, keys: "Alt+W", run: () => (isWhole.value = !isWhole.value) },
    ...ifEditing({ name: isPinned ? does.unpin : does.pin, run: () => setPinned(key, !isPinned) }),
    { name: mapWords.openMap, run: () => go("mind-map", key) },
    { name: mapWords.openNeighbourhood, run: () => go("neighbourhood", key) },
    ...ifEditing({ name: does.template, run: makeTemplate }),
  ];
}
