// The panel beside a note: its outline, backlinks, related notes and history.

import { useEffect, useId, useLayoutEffect, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import type { CircleDocument, DeviceDocument } from "../api/schema.ts";
import type { VaultNode } from "../api/space.ts";
import { AskingMap } from "../circles/asking_map.tsx";
import { words as mapWords } from "../circles/map_texts.ts";
import type { OpenEditor } from "../editor/editor.ts";
import { Backlinks } from "../links/backlinks.tsx";
import { followHovering } from "../previews/hovering.ts";
import { onDemand } from "../shell/on_demand.tsx";
import { Button } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { Around } from "./around.tsx";
import { Echoes } from "./echoes.tsx";
import { Life } from "./life.tsx";
import { Outline } from "./outline.tsx";
import { panel, showTab, TABS, tab, togglePanel, uncoverNote } from "./panel_state.ts";
import { Past } from "./past.tsx";

const words = texts.panel;

followHovering(); // from the first note on, so that the start does not load it

const NoteMatches = onDemand(
  async () => (await import("../circles/matches/note_matches.tsx")).NoteMatches,
);

interface PanelProps {
  node: VaultNode;
  editor: OpenEditor | null;
  devices: readonly DeviceDocument[];
  circles: readonly CircleDocument[];
}

export function Panel({ node, editor, devices, circles }: PanelProps) {
  const id = useId();
  const focusTab = () => document.getElementById(`${id}-${tab.value}`)?.focus();
  useLayoutEffect(() => void (panel.covers.value && focusTab()), []);
  const onTabKey = ({ key }: KeyboardEvent) => {
    const step = { ArrowRight: 1, ArrowLeft: TABS.length - 1 }[key];
    if (step) {
      showTab(TABS[(TABS.indexOf(tab.value) + step) % TABS.length] ?? tab.value);
      focusTab();
    }
  };
  return (
    <div class={panel.covers.value ? "panel is-over" : "panel"}>
      <div role="tablist" aria-label={words.name} onKeyDown={onTabKey}>
        {TABS.map((each) => (
          <button
            key={each}
            id={`${id}-${each}`}
            type="button"
            role="tab"
            aria-controls={id}
            aria-selected={each === tab.value}
            tabIndex={each === tab.value ? 0 : -1}
            onClick={() => showTab(each)}
          >
            {words.tabs[each]}
          </button>
        ))}
      </div>
      <div key={node.key} id={id} role="tabpanel" aria-labelledby={`${id}-${tab.value}`}>
        {tab.value === "outline" && editor && <Outline editor={editor} />}
        {tab.value === "backlinks" && <Backlinks of={node} />}
        {tab.value === "related" && <Related node={node} circles={circles} />}
        {tab.value === "history" && <Past node={node} devices={devices} />}
      </div>
      {!panel.covers.value && <FromCircles node={node} circles={circles} />}
    </div>
  );
}

/** It stands below every tab, or below the note if the window has no room for the panel. */
export function FromCircles({ node, circles }: Pick<PanelProps, "node" | "circles">) {
  return circles.length > 0 && <NoteMatches key={node.key} node={node} circles={circles} />;
}

function Related({ node, circles }: Pick<PanelProps, "node" | "circles">) {
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <Around of={node} />
      <Echoes node={node} circles={circles} />
      <Life node={node} />
      {abilities.canAdminister && node.space === null && (
        <section aria-label={words.collectiveMap}>
          <h2 class="kind">{words.collectiveMap}</h2>
          <p class="life-hint">{words.aboutCollectiveMap}</p>
          <Button onClick={() => setAsking(true)}>{mapWords.ask}</Button>
        </section>
      )}
      {isAsking && <AskingMap of={node.key} circles={circles} onClose={() => setAsking(false)} />}
    </>
  );
}

/** Opens and closes the panel; so does Alt+W. */
export function PanelSwitch() {
  useEffect(() => {
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, []);
  return (
    <button
      type="button"
      class="sheet-tool panel-switch"
      aria-label={words.name}
      aria-expanded={panel.isOpen.value}
      aria-keyshortcuts="Alt+W"
      title={`${words.name} (Alt+W)`}
      onClick={togglePanel}
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d="M2 3h12v10H2zM10 3v10" />
      </svg>
    </button>
  );
}

function onKey(event: KeyboardEvent): void {
  if (event.defaultPrevented || document.querySelector("dialog[open]")) {
    return;
  }
  // On a Mac, Alt makes another sign of the letter.
  const isW = /^[a-z]$/.test(event.key) ? event.key === "w" : event.code === "KeyW";
  if (isW && event.altKey && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
    event.preventDefault();
    togglePanel();
  } else if (event.key === "Escape") {
    uncoverNote();
  }
}
