// The earlier versions of a thought; each can come back.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { ChangeDocument, DeviceDocument, NodeDocument } from "../api/schema.ts";
import { useAnswer, useLast } from "../api/use_answer.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { nameOf, readable } from "../shell/reading.ts";
import { tellUndoable } from "../shell/undo.ts";
import { canEdit, space } from "../spaces/current.ts";
import { ago, texts } from "../texts/texts.ts";

const FIRST_ASKED = 50;
const MOST_ASKED = 1000; // the daemon answers no more

interface PastProps {
  node: NodeDocument;
  devices: readonly DeviceDocument[];
  onClose: () => void;
}

export function Past({ node: { key }, devices, onClose }: PastProps) {
  const [chosen, setChosen] = useState<ChangeDocument["id"] | null>(null);
  const [limit, setLimit] = useState(FIRST_ASKED);
  const { value, problem } = useAnswer("GET /v1/nodes/{key}/history", { path: { key }, query: { limit } });
  const history = useLast(value);
  const changes = (history?.items ?? []).filter(({ changed }) => !changed.includes("created"));
  return (
    <Dialog title={texts.past.title} onClose={onClose}>
      <ErrorLine problem={problem} />
      {history && changes.length === 0 && <p class="faint">{texts.past.none}</p>}
      <ul class="past">
        {changes.map((change) => (
          <li key={change.id}>
            <button type="button" aria-expanded={change.id === chosen} onClick={() => setChosen(change.id === chosen ? null : change.id)}>
              <span>
                {texts.past.changed(change.changed)}
                {change.text && (
                  <small class="past-words" dir="auto">
                    {change.text.removed && <del>{readable(change.text.removed)}</del>}{" "}
                    {change.text.added && <ins>{readable(change.text.added)}</ins>}
                  </small>
                )}
              </span>
              <small>{[ago(change.time), change.member ?? whereOf(change.device, devices)].filter(Boolean).join(", ")}</small>
            </button>
            {change.id === chosen && <Version of={key} before={change} onRestored={onClose} />}
          </li>
        ))}
      </ul>
      <div class="dialog-ways">
        {history?.next && limit < MOST_ASKED && (
          <Button onClick={() => setLimit(MOST_ASKED)}>{texts.past.earlier}</Button>
        )}
        <Button onClick={onClose}>{texts.common.close}</Button>
      </div>
    </Dialog>
  );
}

function Version({ of: key, before, onRestored }: { of: string; before: ChangeDocument; onRestored: () => void }) {
  const path = { key, change: String(before.id) };
  const { value: version, problem } = useAnswer("GET /v1/nodes/{key}/history/{change}", { path });
  const restore = async () => {
    await ask("POST /v1/nodes/{key}/history/{change}/restore", { path });
    onRestored();
    await tellUndoable(texts.past.restored);
  };
  return (
    <div class="past-version">
      <ErrorLine problem={problem} />
      {version && (
        <>
          <p class="kind">{texts.past.before}</p>
          <h3 dir="auto">{nameOf(version)}</h3>
          {version.body && (
            <div class="past-text" dir="auto" role="group" aria-label={texts.past.before} tabIndex={0}>
              {readable(version.body)}
            </div>
          )}
          {canEdit.value && (
            <Button kind="main" onClick={restore}>
              {texts.past.restore}
            </Button>
          )}
        </>
      )}
    </div>
  );
}

/** Returns the name of the device that made a change, or an empty text for this one. In a shared space: of its member. */
export function whereOf(device: string | null, devices: readonly DeviceDocument[]): string {
  const member = space.value?.members.find((each) => each.devices.some(({ id }) => id === device));
  return member?.name ?? devices.find(({ id, is_this }) => id === device && !is_this)?.name ?? "";
}
