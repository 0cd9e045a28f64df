// Asks a collective map what it holds near a thought. First it says what the relay would learn.

import { useEffect, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { CircleDocument, FoundOnMap, MapPreview } from "../api/schema.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { attempt } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { tellUndoable } from "../shell/undo.ts";
import { loadMessages, messageOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { Holders } from "../editor/holders.tsx";
import { words } from "./map_texts.ts";

interface AskingMapProps {
  /** The key of the thought. */
  of: string;
  circles: readonly CircleDocument[];
  onClose: () => void;
}

export function AskingMap({ of: key, circles, onClose }: AskingMapProps) {
  const [relay, setRelay] = useState(circles.find(({ reader }) => reader?.on_map)?.reader?.address ?? "");
  const [preview, setPreview] = useState<MapPreview | null>(null);
  const [found, setFound] = useState<readonly FoundOnMap[] | null>(null);
  const look = async () => {
    await loadMessages();
    setPreview(await ask("POST /v1/collective/preview", { body: { relay: relay.trim() } }));
  };
  const fetch = async ({ relay, cells }: MapPreview) =>
    setFound((await ask("POST /v1/nodes/{key}/collective", { path: { key }, body: { relay, cells } })).items);
  const name = (address: string) => {
    setRelay(address);
    setPreview(null);
  };
  useEffect(() => void (relay && attempt(look)), []);
  return (
    <Dialog title={words.title} onClose={onClose}>
      {found === null && <Field name={words.relay} value={relay} onText={name} />}
      <div aria-live="polite">
        {found === null && preview && <p class="soft">{messageOf(preview, "notice")}</p>}
        {found && <p class="soft">{found.length === 0 ? words.none : words.notAgreed}</p>}
      </div>
      <ul>
        {found?.map((each) => (
          <Result key={each.id} of={key} node={each} />
        ))}
      </ul>
      <div class="dialog-ways">
        <Button onClick={onClose}>{found ? texts.common.close : texts.common.cancel}</Button>
        {found === null && (
          <Button kind="others" disabled={relay.trim() === ""} onClick={() => (preview ? fetch(preview) : look())}>
            {preview ? words.fetch : words.look}
          </Button>
        )}
      </div>
    </Dialog>
  );
}

function Result({ of: key, node }: { of: string; node: FoundOnMap }) {
  const holders = node.holders ?? [];
  const keep = async () => {
    await ask("POST /v1/nodes/{key}/collective/keep", { path: { key }, body: node });
    await tellUndoable(null, words.kept);
  };
  return (
    <li class="entry">
      <div class="thought-echo">
        <q dir="auto">{node.label}</q>
        <small>{words.onThisText(words.votes(node.affirm, node.dissent))}</small>
        <small>{words.figures(node.circles, node.people)}</small>
      </div>
      <Button name={words.keepThis(node.label)} onClick={keep}>
        {words.keep}
      </Button>
      {holders.length > 0 && <Holders holders={holders} />}
      {holders.length > 0 && node.circles > holders.length && <small class="soft">{words.moreCircles(node.circles - holders.length)}</small>}
    </li>
  );
}
