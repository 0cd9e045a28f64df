// One thought: its text, its menu and its panel.

import { useContext, useEffect, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import type { Problem } from "../api/client.ts";
import type { DeviceDocument } from "../api/schema.ts";
import type { NodeRef, VaultNode } from "../api/space.ts";
import { changesNodes, useAnswer, useNode } from "../api/use_answer.ts";
import { ConflictBanner } from "../conflicts/banner.tsx";
import type { OpenEditor } from "../editor/editor.ts";
import { useNoteInstead } from "../links/placeholders.ts";
import { useRenaming } from "../links/renaming.tsx";
import { networkOf } from "../lists/network.ts";
import { ViewSwitch, useMapInstead } from "../mind_map/view_switch.tsx";
import { PostedMark } from "../posting/posted_note.tsx";
import { InPane, activePane } from "../shell/panes.ts";
import { fileNameOf } from "../shell/reading.ts";
import { addressTo, type ScreenProps } from "../shell/route.ts";
import { Sheet } from "../shell/sheet.tsx";
import { takeWrittenAhead } from "../shell/written_ahead.ts";
import { ago, texts } from "../texts/texts.ts";
import { Actions } from "./actions.tsx";
import { Files, Large } from "../editor/files.tsx";
import { Meaning } from "../editor/meaning.tsx";
import { usePrinter } from "../editor/open_note.ts";
import { FromCircles, Panel, PanelSwitch } from "./panel.tsx";
import { panel } from "./panel_state.ts";
import { movedOutText } from "../lists/moved_out.ts";
import { whereOf } from "./past.tsx";
import { Text } from "../editor/text.tsx";
import { canEdit, pathInVault } from "../api/spaces.ts";
import { words as spaceWords } from "../shell/space_names.ts";
import { countEdit } from "../actions/pulses.ts";

export function Thought({ space, names: [key = "", at = ""] }: ScreenProps) {
  const { value: node, problem } = useNode({ space, key }, ({ type }) => type.startsWith("sync."));
  const devices = useAnswer("GET /v1/devices", { space }).value?.items ?? [];
  const active = (useAnswer("GET /v1/circles", {}).value?.items ?? []).filter(({ state }) => state === "active");
  const circles = space === null ? active : []; // a shared note gets matches, but cannot be posted
  const [rename, question] = useRenaming();
  const [editor, setEditor] = useState<OpenEditor | null>(null);
  const pane = useContext(InPane);
  const [isMain, isActive] = [pane === "main", pane === activePane.value];
  usePrinter(isActive ? editor : null, node);
  const standsForNote = useNoteInstead(node);
  if (useMapInstead({ space, key }, isMain ? at : "#", node) || standsForNote) {
    return null;
  }
  if (node === null || problem?.status === 404) {
    const isAway = problem === null || problem.status === 0; // `NoticeLine` says so
    return isAway ? null : <Gone of={{ space, key }} problem={problem} />;
  }
  return (
    <Sheet
      kind={node.source ? pathInVault(space, `${node.source.name}/${node.source.item}`).split("/").slice(0, -1).join(" / ") : texts.thought.kind(node.type, networkOf(node))}
      title={fileNameOf(node) ?? (node.label || texts.common.unnamed)}
      subject={key}
      version={node.version}
      onRename={canEdit(space) ? (label) => rename(node, label).then(() => countEdit(node)) : undefined}
      panel={isMain && panel.isOpen.value && <Panel node={node} editor={editor} devices={devices} circles={active} />}
      tools={
        <>
          {isMain && node.type !== "file" && <ViewSwitch of={node} isMap={false} />}
          {isMain && <PanelSwitch />}
          <Actions key={key} node={node} circles={circles} pane={pane} />
        </>
      }
      foot={abilities.outbox?.isOnlyHere(node) ? abilities.outbox.onlyHereText : safetyOf(node, devices)}
    >
      {circles.map((circle) => <PostedMark key={`${circle.id} ${key}`} of={key} circle={circle} />)}
      <ConflictBanner of={node} />
      <Text key={key} node={node} onEditor={setEditor} />
      <Files key={`files of ${key}`} node={node} />
      {panel.covers.value && <FromCircles node={node} circles={active} />}
      {question}
      {isActive && <Meaning />}
      {isActive && <Large />}
    </Sheet>
  );
}

/** Stands in place of a thought that the daemon does not show. */
function Gone({ of: { space, key }, problem: { status, message } }: { of: NodeRef; problem: Problem }) {
  const { value: trashed } = useAnswer("GET /v1/trash/{key}", { space, path: { key } }, changesNodes(key));
  const movedOut = movedOutText(space, trashed);
  useEffect(() => void takeWrittenAhead(), []); // no editor will take it
  return status === 404 ? (
    <Sheet title={movedOut ? texts.trash.movedOut : texts.thought.gone}>
      <p class="soft">{movedOut || texts.thought.goneWhy}</p>
      <p>
        <a href={addressTo("trash")}>{texts.alive.kinds.trash.name}</a>
      </p>
    </Sheet>
  ) : (
    <Sheet title={message}>{null}</Sheet>
  );
}

function safetyOf({ space, sync, updated_at, changed_by }: VaultNode, devices: readonly DeviceDocument[]): string {
  const { onlyHere, hereAndRelay, safeOn } = texts.thought;
  const { changed } = space === null ? texts.thought : spaceWords;
  const count = sync.safe_on - (sync.at_relays ?? 0);
  const alone = sync.at_relays ? hereAndRelay : onlyHere;
  return `${count > 1 ? safeOn(count) : alone} ${changed(ago(updated_at), whereOf(space, changed_by, devices))}`;
}
