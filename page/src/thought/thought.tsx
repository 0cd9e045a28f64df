// One thought: its light, its text and what is around it, on a sheet over the land.

import { useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { type Problem, ask } from "../api/client.ts";
import type { DaemonEvent } from "../api/event_stream.ts";
import type { CircleDocument, DeviceDocument, NodeDocument } from "../api/schema.ts";
import { changesNodes, useAnswer } from "../api/use_answer.ts";
import { AskingMap } from "../circles/asking_map.tsx";
import { words } from "../circles/map_texts.ts";
import { Tell } from "../circles/tell.tsx";
import { erasing } from "../erasing/erasing.ts";
import { words as erasingWords } from "../erasing/texts.ts";
import { Backlinks } from "../links/backlinks.tsx";
import { useRenaming } from "../links/renaming.tsx";
import { networkOf } from "../lists/network.ts";
import type { ScreenProps } from "../screens.ts";
import { Button, FromScript } from "../shell/pieces.tsx";
import { addressTo, go } from "../shell/route.ts";
import { Sheet } from "../shell/sheet.tsx";
import { tellUndoable } from "../shell/undo.ts";
import { ago, texts } from "../texts/texts.ts";
import { Around } from "./around.tsx";
import { Echoes } from "./echoes.tsx";
import { Files, Large } from "./files.tsx";
import { Life } from "./life.tsx";
import { Meaning } from "./meaning.tsx";
import { Past, whereOf } from "./past.tsx";
import { Text } from "../editor/text.tsx";

export function Thought({ names: [key = ""] }: ScreenProps) {
  const path = { key };
  const changes = changesNodes(key);
  const concerns = (event: DaemonEvent) => changes(event) || event.type.startsWith("sync.");
  const { value: node, problem } = useAnswer("GET /v1/nodes/{key}", { path }, concerns);
  const devices = useAnswer("GET /v1/devices", {}).value?.items ?? [];
  const circles = (useAnswer("GET /v1/circles", {}).value?.items ?? []).filter(({ state }) => state === "active");
  const [rename, question] = useRenaming();
  if (node === null || problem?.status === 404) {
    const isAway = problem === null || problem.status === 0; // `NoticeLine` says so
    return isAway ? null : <Gone problem={problem} />;
  }
  return (
    <Sheet
      kind={texts.thought.kind(node.type, networkOf(node))}
      title={node.label || texts.common.unnamed}
      subject={key}
      version={node.version}
      onRename={(label) => rename(node, label)}
      canGrow
      foot={abilities.outbox?.isOnlyHere(key) ? abilities.outbox.onlyHereText : safetyOf(node, devices)}
    >
      <Life node={node} />
      <Backlinks key={`backlinks of ${key}`} of={key} />
      <Text key={key} node={node} />
      <Files key={`files of ${key}`} node={node} />
      <Around key={key} of={key} />
      <Echoes node={node} circles={circles} />
      <Ways node={node} devices={devices} circles={circles} />
      {question}
      <Meaning />
      <Large />
      <FromScript>{`fractality show ${key}\nfractality edit ${key}\nfractality pulse ${key}`}</FromScript>
    </Sheet>
  );
}

/** Stands in place of a thought that the daemon does not show. */
function Gone({ problem: { status, message } }: { problem: Problem }) {
  return status === 404 ? (
    <Sheet title={texts.thought.gone}>
      <p class="soft">{texts.thought.goneWhy}</p>
      <p>
        <a href={addressTo("alive", "trash")}>{texts.alive.kinds.trash.name}</a>
      </p>
    </Sheet>
  ) : (
    <Sheet title={message}>{null}</Sheet>
  );
}

interface WaysProps {
  node: NodeDocument;
  devices: readonly DeviceDocument[];
  circles: readonly CircleDocument[];
}

/** What else can be done with a thought. */
function Ways({ node, devices, circles }: WaysProps) {
  const [open, setOpen] = useState<CircleDocument | "past" | "map" | null>(null);
  const close = () => setOpen(null);
  const remove = async () => {
    await ask("DELETE /v1/nodes/{key}", { path: { key: node.key } });
    go("land");
    requestAnimationFrame(focusLand);
    await tellUndoable(texts.several.deleted(1), () => go("thought", node.key));
  };
  const erase = () => (erasing.value = { what: "thoughts", keys: [node.key], afterwards: () => go("land") });
  const eraseVersions = () => (erasing.value = { what: "versions", keys: [node.key] });
  return (
    <div class="thought-ways">
      {circles.map((circle) => (
        <Button key={circle.id} kind="others" onClick={() => setOpen(circle)}>
          {texts.thought.tell(circle.name)}
        </Button>
      ))}
      {abilities.canAdminister && <Button onClick={() => setOpen("map")}>{words.ask}</Button>}
      <Button onClick={() => setOpen("past")}>{texts.past.title}</Button>
      <Button onClick={remove}>{texts.several.delete}</Button>
      {abilities.canAdminister && <Button onClick={erase}>{erasingWords.buttons.thoughts}</Button>}
      {abilities.canAdminister && <Button onClick={eraseVersions}>{erasingWords.buttons.versions}</Button>}
      {open === "past" && <Past node={node} devices={devices} onClose={close} />}
      {open === "map" && <AskingMap of={node.key} circles={circles} onClose={close} />}
      {open !== null && typeof open !== "string" && <Tell node={node} circle={open} onClose={close} />}
    </div>
  );
}

/** The button that had the focus has gone with its sheet, and the link to the thought goes, too. */
function focusLand(): void {
  const main = document.querySelector("main");
  main?.setAttribute("tabindex", "-1");
  main?.addEventListener("blur", () => main.removeAttribute("tabindex"), { once: true });
  main?.focus({ preventScroll: true });
}

function safetyOf({ sync, updated_at, changed_by }: NodeDocument, devices: readonly DeviceDocument[]): string {
  const { onlyHere, hereAndRelay, safeOn, changed } = texts.thought;
  const count = sync.safe_on - (sync.at_relays ?? 0);
  const alone = sync.at_relays ? hereAndRelay : onlyHere;
  return `${count > 1 ? safeOn(count) : alone} ${changed(ago(updated_at), whereOf(changed_by, devices))}`;
}
