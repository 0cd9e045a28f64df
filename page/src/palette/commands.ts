// What the palette offers: all that the sidebar, the settings and the open note do.

import { arranging, askForFolder, askForNote } from "../actions/arranging.ts";
import { abilities } from "../api/abilities.ts";
import { ask } from "../api/client.ts";
import { phone } from "../api/companion.ts";
import type { NodeRef, SpaceId } from "../api/space.ts";
import { canEdit, isInVault, vaultSpaces } from "../api/spaces.ts";
import { noteActions } from "../editor/open_note.ts";
import { newMap } from "../mind_map/new_map.ts";
import { type Section, sections } from "../settings/sections.ts";
import { dialog, hasTree, hidesTitles, opened } from "../shell/beside.ts";
import type { MenuEntry, MenuItem } from "../shell/menu.tsx";
import { tell } from "../shell/notice.tsx";
import { isSplit } from "../shell/panes.ts";
import { closeSecond, go, type VaultPlace } from "../shell/route.ts";
import { spaceName } from "../shell/space_names.ts";
import { chooseTheme, THEMES } from "../shell/theme.ts";
import { undoByKey } from "../shell/undo.ts";
import { texts } from "../texts/texts.ts";
import { showTab, TABS, togglePanel } from "../thought/panel_state.ts";
import { arrange } from "../tree/texts.ts";
import { openToday, openTodayIn, toggleTree } from "./keys.ts";
import { words } from "./texts.ts";

export type Command = MenuItem;

const { does } = words;
const { sidebar } = texts;
const { panel, settings } = texts;

/** Returns the commands that fit now. */
export function commands(): Command[] {
  const entries: MenuEntry[] = [
    { name: texts.say.name, keys: "/", run: () => go("say") },
    ...ofCreating(),
    ...(opened.value === null ? [] : ofNote(opened.value)),
    isSplit.value && { name: texts.sheet.closeSecond, run: closeSecond },
    { name: does.undo, keys: `${words.control}+Z`, run: undoByKey },
    { name: hasTree.value ? does.hideTree : does.showTree, keys: "Alt+B", run: toggleTree },
    ...ofViews(),
    ...ofSettings(),
    !phone && { name: sidebar.help, run: () => void open("/manual/", "_blank", "noopener") },
    {
      name: does.keys,
      keys: "?",
      run: () => {
        dialog.value = "keys";
      },
    },
  ];
  return entries.filter((each) => typeof each === "object");
}

/** Whether the person can write daily notes in a space. A shared folder has none. */
function hasDailyNotes(space: SpaceId): boolean {
  return canEdit(space) && !isInVault(space);
}

function ofCreating(): MenuEntry[] {
  return [
    { name: sidebar.newNote, keys: "Alt+N", run: () => askForNote(null) },
    { name: does.today, keys: "Alt+T", run: openToday },
    ...vaultSpaces.value
      .filter((space) => space && hasDailyNotes(space))
      .map((space) => ({
        name: does.sharedToday(spaceName(space)),
        run: () => openTodayIn(space),
      })),
    { name: sidebar.newMap, run: newMap },
    {
      name: arrange.newNoteIn,
      run: () => {
        arranging.value = { what: "note", folder: null };
      },
    },
    { name: sidebar.newFolder, run: askForFolder },
  ];
}

function ofNote({ space, key }: NodeRef): MenuEntry[] {
  const makeTemplate = async () => {
    await ask("PUT /v1/daily-notes/template", { space, body: { key } });
    tell(words.isTemplate);
  };
  return [
    ...noteActions.value,
    { name: panel.toggle, keys: "Alt+W", run: togglePanel },
    ...TABS.map((each) => ({
      name: `${panel.name}: ${panel.tabs[each]}`,
      run: () => showTab(each),
    })),
    hasDailyNotes(space) && { name: does.template, run: makeTemplate },
  ];
}

function ofViews(): MenuEntry[] {
  const view = (name: string, ...to: VaultPlace) => ({
    name: does.goTo(name),
    run: () => go(...to),
  });
  return [
    view(texts.home.recent, "home"),
    view(sidebar.allNotes, "alive", "time"),
    view(texts.shell.land, "graph"),
    view(texts.circles.name, "circles"),
    view(`${texts.home.recent}: ${texts.alive.kinds.now.name}`, "alive"),
    view(`${texts.home.recent}: ${texts.time.name}`, "time"),
    view(texts.alive.kinds.trash.name, "trash"),
  ];
}

function ofSettings(): MenuEntry[] {
  const task = (name: string, section: Section, ...more: string[]) =>
    abilities.canAdminister && { name, run: () => go("settings", section, ...more) };
  return [
    ...sections().map((each) => ({
      name: `${sidebar.settings}: ${settings.sections[each]}`,
      run: () => go("settings", each),
    })),
    task(texts.home.openFolder, "folders", "open"),
    task(arrange.places.command, "folders"),
    task(settings.pair, "devices"),
    task(settings.share, "sharing"),
    task(settings.phrase, "backup"),
    task(settings.connections, "away"),
    task(settings.programs, "advanced"),
    ...THEMES.map((each) => ({
      name: `${settings.theme}: ${settings.themes[each]}`,
      run: () => chooseTheme(each),
    })),
    {
      name: hidesTitles.value ? does.showTitles : does.hideTitles,
      run: () => {
        hidesTitles.value = !hidesTitles.value;
      },
    },
  ];
}
