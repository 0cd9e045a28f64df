// The versions of a note. Each shows what it changed, and can be restored.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { ChangeDocument, DeviceDocument } from "../api/schema.ts";
import type { NodeRef, SpaceId, VaultNode } from "../api/space.ts";
import { canEdit, spaceWith } from "../api/spaces.ts";
import { changesEdges, erases, useAnswer, useLast } from "../api/use_answer.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { readable } from "../shell/reading.ts";
import { tellUndoable } from "../shell/undo.ts";
import { ago, clock, dayName, texts } from "../texts/texts.ts";
import { Difference } from "./difference.tsx";

const FIRST_ASKED = 50;
const MOST_ASKED = 1000; // the daemon answers no more
const words = texts.panel;

export function Past({
  node: { space, key },
  devices,
}: {
  node: VaultNode;
  devices: readonly DeviceDocument[];
}) {
  const [chosen, setChosen] = useState<number | null>(null);
  const [limit, setLimit] = useState(FIRST_ASKED);
  const { value, problem } = useAnswer(
    "GET /v1/nodes/{key}/history",
    { space, path: { key }, query: { limit, derived: false } },
    (event) => event.key === key || changesEdges(key)(event) || erases(event),
  );
  const history = useLast(value);
  const changes = history?.items ?? [];
  const at = changes.findIndex(({ id }) => id === chosen);
  return (
    <>
      <ErrorLine problem={problem} />
      <ul class="past">
        {changes.map((change, index) => (
          <li key={change.id}>
            <button
              type="button"
              disabled={changes[index - 1]?.gone === true}
              onClick={() => setChosen(change.id)}
            >
              <span>
                {isFirst(change) ? words.firstVersion : texts.past.changed(change.changed)}
              </span>
              {change.text && (
                <small class="past-words" dir="auto">
                  {change.text.removed && <del>{readable(change.text.removed)}</del>}{" "}
                  {change.text.added && <ins>{readable(change.text.added)}</ins>}
                </small>
              )}
              <small>
                {[
                  ago(change.time),
                  change.member ?? whereOf(space, change.device, devices),
                  changes[index - 1]?.gone && words.notKept,
                ]
                  .filter(Boolean)
                  .join(", ")}
              </small>
            </button>
          </li>
        ))}
      </ul>
      {history?.next && limit < MOST_ASKED && (
        <Button onClick={() => setLimit(MOST_ASKED)}>{texts.past.earlier}</Button>
      )}
      {value?.next && limit === MOST_ASKED && <p class="faint">{words.newestOnly(limit)}</p>}
      {changes[at] && (
        <Version
          of={{ space, key }}
          change={changes[at]}
          next={changes[at - 1]?.id ?? null}
          onClose={() => setChosen(null)}
        />
      )}
    </>
  );
}

function isFirst({ changed }: ChangeDocument): boolean {
  return changed.includes("created");
}

interface VersionProps {
  of: NodeRef;
  /** The change that made this version. */
  change: ChangeDocument;
  /** The change that replaced it, by which the daemon names it; null for the current one. */
  next: number | null;
  onClose: () => void;
}

function Version({ of: { space, key }, change, next, onClose }: VersionProps) {
  const query = { old: isFirst(change) ? next : change.id, new: next };
  const { value: diff, problem } = useAnswer(
    "GET /v1/nodes/{key}/diff",
    { space, path: { key }, query },
    erases,
  );
  const restore = async () => {
    await ask("POST /v1/nodes/{key}/history/{change}/restore", {
      space,
      path: { key, change: String(next) },
    });
    onClose();
    await tellUndoable(space, texts.past.restored);
  };
  const title =
    next === null ? words.currentVersion : `${dayName(change.time)}, ${clock(change.time)}`;
  return (
    <Dialog title={title} onClose={onClose}>
      <p class="soft">{isFirst(change) ? words.firstVersion : words.aboutDiff}</p>
      <ErrorLine problem={problem} />
      <Difference of={problem === null ? diff : null} />
      <div class="dialog-ways">
        <Button onClick={onClose}>{texts.common.close}</Button>
        {canEdit(space) && next !== null && !change.changed.includes("deleted") && (
          <Button kind="main" onClick={restore}>
            {texts.past.restore}
          </Button>
        )}
      </div>
    </Dialog>
  );
}

/** Returns the name of the device that made a change, or an empty text for this one. In a shared space: of its member. */
export function whereOf(
  space: SpaceId,
  device: string | null,
  devices: readonly DeviceDocument[],
): string {
  const member = spaceWith(space)?.members.find((each) =>
    each.devices.some(({ id }) => id === device),
  );
  return member?.name ?? devices.find(({ id, is_this }) => id === device && !is_this)?.name ?? "";
}
