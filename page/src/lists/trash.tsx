// The trash, and one of its notes to read.

import { useEffect, useRef } from "preact/hooks";
import { erasing } from "../actions/erasing.ts";
import { carryOut } from "../actions/steps.ts";
import { abilities } from "../api/abilities.ts";
import type { NodeRef, VaultNode } from "../api/space.ts";
import { canEdit, spaceWith } from "../api/spaces.ts";
import { changesNodes, useAnswer } from "../api/use_answer.ts";
import { words as erasingWords } from "../erasing/texts.ts";
import { loadPart } from "../shell/loading.ts";
import { attempt } from "../shell/notice.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { addressIn, addressTo, go, goIn, type ScreenProps } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { Alive } from "./alive.tsx";
import { movedOutText } from "./moved_out.ts";

const words = texts.trash;

export function Trash({ space, names: [key] }: ScreenProps) {
  return key === undefined ? (
    <Alive space={space} names={["trash"]} />
  ) : (
    <Trashed key={key} of={{ space, key }} />
  );
}

function Trashed({ of: { space, key } }: { of: NodeRef }) {
  const { value, problem } = useAnswer(
    "GET /v1/trash/{key}",
    { space, path: { key } },
    changesNodes(key),
  );
  const movedTo = value?.node.moved_to && spaceWith(value.node.moved_to);
  const restore = async () => {
    await carryOut(space, [{ op: "restore_node", key }], texts.several.restored(1));
    goIn(space, "thought", key);
  };
  const erase = () => {
    erasing.value = { space, what: "thoughts", keys: [key], afterwards: () => go("trash") };
  };
  return (
    <div class="home-screen">
      <p>
        <a class="soft" href={addressTo("trash")}>
          {words.back}
        </a>
      </p>
      <ErrorLine problem={problem} />
      {value && problem?.status !== 404 && (
        <>
          <div class="card">
            {movedTo ? (
              <p>
                {words.wasMoved(movedTo.name)}{" "}
                <a href={addressIn(movedTo.id, "home")}>{words.openSpace}</a>
              </p>
            ) : (
              <p>{movedOutText(space, value) || words.isDeleted}</p>
            )}
            {canEdit(space) && (
              <div class="notes-ways">
                <Button {...(!movedTo && { kind: "main" })} onClick={restore}>
                  {texts.several.restore}
                </Button>
                {abilities.canAdminister && (
                  <Button onClick={erase}>{erasingWords.buttons.thoughts}</Button>
                )}
              </div>
            )}
          </div>
          <Preview node={{ ...value.node, space }} body={value.body} />
        </>
      )}
    </div>
  );
}

function Preview({ node, body }: { node: VaultNode; body: string }) {
  const host = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const leaving = new AbortController();
    const element = host.current as HTMLDivElement;
    void attempt(async () => {
      const { showNote } = await loadPart(() => import("./trash_preview.ts"));
      await showNote(element, node, body, leaving.signal);
    });
    return () => leaving.abort();
  }, [node.version, body]);
  return <div ref={host} class="trash-preview" />;
}
