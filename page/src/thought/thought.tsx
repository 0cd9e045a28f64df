// One thought: its text, its menu and its panel.

import { useContext, useEffect, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import type { Problem } from "../api/client.ts";
import type { DaemonEvent } from "../api/event_stream.ts";
import type { DeviceDocument, NodeDocument } from "../api/schema.ts";
import { spaceId } from "../api/space.ts";
import { changesNodes, useAnswer } from "../api/use_answer.ts";
import { ConflictBanner } from "../conflicts/banner.tsx";
import type { OpenEditor } from "../editor/editor.ts";
import { useNoteInstead } from "../links/placeholders.ts";
import { useRenaming } from "../links/renaming.tsx";
import { networkOf } from "../lists/network.ts";
import { ViewSwitch, useMapInstead } from "../mind_map/view_switch.tsx";
import { PostedMark } from "../posting/posted_note.tsx";
import type { ScreenProps } from "../screens.ts";
import { InPane, activePane } from "../shell/panes.ts";
import { fileNameOf } from "../shell/reading.ts";
import { addressTo } from "../shell/route.ts";
import { Sheet } from "../shell/sheet.tsx";
import { takeWrittenAhead } from "../shell/written_ahead.ts";
import { ago, texts } from "../texts/texts.ts";
import { Actions } from "./actions.tsx";
import { Files, Large } from "./files.tsx";
import { Meaning } from "./meaning.tsx";
import { usePrinter } from "./open_note.ts";
import { FromCircles, Panel, PanelSwitch } from "./panel.tsx";
import { panel } from "./panel_state.ts";
import { whereOf } from "./past.tsx";
import { Text } from "../editor/text.tsx";
import { canEdit, sharedFolders } from "../spaces/current.ts";
import { words as spaceWords } from "../spaces/texts.ts";
import { countEdit } from "./pulses.ts";

export function Thought({ names: [key = "", at = ""] }: ScreenProps) {
  const path = { key };
  const changes = changesNodes(key);
  const concerns = (event: DaemonEvent) => changes(event) || event.type.startsWith("sync.");
  const { value: node, problem } = useAnswer("GET /v1/nodes/{key}", { path }, concerns);
  const devices = useAnswer("GET /v1/devices", {}).value?.items ?? [];
  const circles = (useAnswer("GET /v1/circles", {}).value?.items ?? []).filter(({ state }) => state === "active");
  const [rename, question] = useRenaming();
  const [editor, setEditor] = useState<OpenEditor | null>(null);
  const pane = useContext(InPane);
  const [isMain, isActive] = [pane === "main", pane === activePane.value];
  usePrinter(isActive ? editor : null, node);
  const standsForNote = useNoteInstead(node);
  if (useMapInstead(key, isMain ? at : "#", node) || standsForNote) {
    return null;
  }
  if (node === null || problem?.status === 404) {
    const isAway = problem === null || problem.status === 0; // `NoticeLine` says so
    return isAway ? null : <Gone problem={problem} />;
  }
  return (
    <Sheet
      kind={node.source ? foldersOf(node.source).join(" / ") : texts.thought.kind(node.type, networkOf(node))}
      title={fileNameOf(node) ?? (node.label || texts.common.unnamed)}
      subject={key}
      version={node.version}
      onRename={canEdit.value ? (label) => rename(node, label).then(() => countEdit(key)) : undefined}
      panel={isMain && panel.isOpen.value && <Panel node={node} editor={editor} devices={devices} circles={circles} />}
      tools={
        <>
          {isMain && node.type !== "file" && <ViewSwitch of={key} isMap={false} />}
          {isMain && <PanelSwitch />}
          <Actions key={key} node={node} circles={circles} pane={pane} />
        </>
      }
      foot={abilities.outbox?.isOnlyHere(key) ? abilities.outbox.onlyHereText : safetyOf(node, devices)}
    >
      {circles.map((circle) => <PostedMark key={`${circle.id} ${key}`} of={key} circle={circle} />)}
      <ConflictBanner of={key} />
      <Text key={key} node={node} onEditor={setEditor} />
      <Files key={`files of ${key}`} node={node} />
      {panel.covers.value && <FromCircles node={node} circles={circles} />}
      {question}
      {isActive && <Meaning />}
      {isActive && <Large />}
    </Sheet>
  );
}

/** Returns the folders that a file is in, from the top of its vault. */
function foldersOf({ name, item }: NonNullable<NodeDocument["source"]>): string[] {
  const shared = sharedFolders.value.find(({ space, source }) => space === spaceId && source === name);
  return `${shared?.path ?? name}/${item}`.split("/").slice(0, -1);
}

/** Stands in place of a thought that the daemon does not show. */
function Gone({ problem: { status, message } }: { problem: Problem }) {
  useEffect(() => void takeWrittenAhead(), []); // no editor will take it
  return status === 404 ? (
    <Sheet title={texts.thought.gone}>
      <p class="soft">{texts.thought.goneWhy}</p>
      <p>
        <a href={addressTo("trash")}>{texts.alive.kinds.trash.name}</a>
      </p>
    </Sheet>
  ) : (
    <Sheet title={message}>{null}</Sheet>
  );
}

function safetyOf({ sync, updated_at, changed_by }: NodeDocument, devices: readonly DeviceDocument[]): string {
  const { onlyHere, hereAndRelay, safeOn } = texts.thought;
  const { changed } = spaceId === null ? texts.thought : spaceWords;
  const count = sync.safe_on - (sync.at_relays ?? 0);
  const alone = sync.at_relays ? hereAndRelay : onlyHere;
  return `${count > 1 ? safeOn(count) : alone} ${changed(ago(updated_at), whereOf(changed_by, devices))}`;
}
