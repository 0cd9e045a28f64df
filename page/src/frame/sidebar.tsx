// The sidebar. Closed, it is a column of icons; in a narrow window, a bar at the top.

import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { askForFolder, askForNote } from "../actions/arranging.ts";
import { phone } from "../api/companion.ts";
import { hasShared } from "../api/spaces.ts";
import { Resting, useAnswer } from "../api/use_answer.ts";
import { NewCount } from "../circles/new_count.tsx";
import { newMap } from "../mind_map/new_map.ts";
import { openToday, toggleTree } from "../palette/keys.ts";
import { keptSearch, onSearchKey } from "../say/kept_search.ts";
import { noteVisit } from "../say/recent.ts";
import { hasTree, isNarrow } from "../shell/beside.ts";
import { Icon, type IconName } from "../shell/icon.tsx";
import { Later } from "../shell/later.tsx";
import { MenuButton } from "../shell/menu.tsx";
import { attempt } from "../shell/notice.tsx";
import { visits } from "../shell/panes.ts";
import { addressIn, addressTo, place } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { Tree } from "../tree/tree.tsx";
import { UnseenCount } from "../tree/unseen_signs.tsx";
import { SidebarEdge } from "./sidebar_edge.tsx";
import { StatusLine } from "./status_line.tsx";

const words = texts.sidebar;

const NEW_MENU = [
  { name: words.newNote, keys: "Alt+N", run: () => askForNote(null) },
  { name: words.newMap, run: newMap },
  { name: words.newFolder, run: askForFolder },
];

export function Sidebar() {
  // The daemon answers in turn, so the open screen asks first.
  const [isStarting, setStarting] = useState(true);
  useEffect(() => setStarting(false), []);
  useLayoutEffect(() => {
    addEventListener("keydown", onSearchKey);
    return () => removeEventListener("keydown", onSearchKey);
  }, []);
  useLayoutEffect(() => visits.main.subscribe(noteVisit), []);
  return (
    <header class={hasTree.value ? "sidebar is-open" : "sidebar"}>
      <div class="sidebar-top">
        <a class="home" href={addressTo("home")} title={words.home}>
          <svg viewBox="0 0 20 20" aria-hidden="true">
            <circle class="ring-far" cx="10" cy="10" r="9" />
            <circle class="ring" cx="10" cy="10" r="6" />
            <circle class="core" cx="10" cy="10" r="2.8" />
          </svg>
          <span>Fractality</span>
        </a>
        <button
          type="button"
          class="sidebar-item tree-switch"
          title={words.toggle}
          aria-label={words.toggle}
          aria-expanded={hasTree.value}
          onClick={toggleTree}
        >
          <Icon name="sidebar" />
        </button>
      </div>
      <div class="sidebar-actions">
        <ScreenLink screen="say" icon="search" name={words.search} />
        <MenuButton name={words.new} class="sidebar-item" entries={NEW_MENU}>
          <Icon name="new" />
          <span>{words.new}</span>
        </MenuButton>
        <button
          type="button"
          class="sidebar-item"
          title={words.today}
          onClick={() => attempt(openToday)}
        >
          <Icon name="today" />
          <span>{words.today}</span>
        </button>
        {hasShared.value && (
          <ScreenLink screen="changes" icon="changes" name={texts.changes.name}>
            {!isStarting && <UnseenCount />}
          </ScreenLink>
        )}
      </div>
      <Resting.Provider value={isStarting}>
        {hasTree.value && !keptSearch.value && <Tree />}
      </Resting.Provider>
      {hasTree.value && keptSearch.value && (
        <Later load={async () => (await import("../say/sidebar_search.tsx")).SidebarSearch} />
      )}
      <nav class="sidebar-foot" aria-label={words.views}>
        <ScreenLink screen="graph" icon="graph" name={texts.shell.land} />
        <ScreenLink screen="circles" icon="circles" name={texts.circles.name}>
          {!isStarting && <NewInCircles />}
        </ScreenLink>
        <ScreenLink screen="home" icon="activity" name={words.home} />
        <ScreenLink screen="trash" icon="trash" name={texts.alive.kinds.trash.name} />
        <ScreenLink screen="settings" icon="settings" name={words.settings} />
        {!phone && (
          <a class="sidebar-item" href="/manual/" target="_blank" rel="noopener" title={words.help}>
            <Icon name="help" />
            <span>{words.help}</span>
          </a>
        )}
      </nav>
      <StatusLine />
      {hasTree.value && !isNarrow.value && <SidebarEdge />}
    </header>
  );
}

/** The tabs at the lower edge of a narrow window. */
export function Tabs() {
  return (
    <nav class="tabs" aria-label={texts.shell.main}>
      <button type="button" class="sidebar-item" aria-expanded={hasTree.value} onClick={toggleTree}>
        <Icon name="notes" />
        <span>{texts.shell.tree}</span>
      </button>
      <ScreenLink screen="say" icon="search" name={words.search} />
      <button type="button" class="sidebar-item" onClick={() => askForNote(null)}>
        <Icon name="new" />
        <span>{words.new}</span>
      </button>
      <ScreenLink screen="settings" icon="settings" name={words.settings} />
    </nav>
  );
}

function NewInCircles() {
  const { value } = useAnswer("GET /v1/circles", {}, ({ type }) => type.startsWith("circle."));
  return <NewCount circles={value?.items ?? []} />;
}

interface ScreenLinkProps {
  screen: string;
  icon: IconName;
  name: string;
  children?: ComponentChildren;
}

function ScreenLink({ screen, icon, name, children }: ScreenLinkProps) {
  const open = ["alive", "time"].includes(place.value[0]) ? "home" : place.value[0]; // its tabs
  return (
    <a
      class="sidebar-item"
      href={addressIn(null, screen)}
      title={name}
      aria-current={open === screen ? "page" : undefined}
    >
      <Icon name={icon} />
      <span>{name}</span>
      {children}
    </a>
  );
}
