// Offers to put the notes folders of the person's other devices on this computer.

import { computed } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { nameInSpace, shownSpace, spaceId } from "../api/space.ts";
import { changesNodes, useAnswer } from "../api/use_answer.ts";
import { Button } from "../shell/pieces.tsx";
import { remembered } from "../shell/remembered.ts";
import { texts } from "../texts/texts.ts";
import { arranging } from "../tree/arranging.ts";

const declined = computed(() => remembered(nameInSpace("no-folder-offer", shownSpace.value)));

/** In the settings of folders the offer stays; elsewhere one `canDecline` it. */
export function FolderOffers({ canDecline = false }: { canDecline?: boolean }) {
  const devices = useAnswer("GET /v1/devices", {}, ({ type }) => type.startsWith("peer.")).value;
  const isPaired = spaceId !== null || (devices?.items.length ?? 0) > 1;
  return isPaired && !(canDecline && declined.value.value) ? (
    <Offers canDecline={canDecline} />
  ) : null;
}

function Offers({ canDecline }: { canDecline: boolean }) {
  const sources = useAnswer("GET /v1/tree", {}, changesNodes()).value?.items ?? [];
  const { value: here, refresh } = useAnswer("GET /v1/notes-folders", {}, changesNodes());
  useEffect(refresh, [arranging.value]);
  const missing = sources.filter(
    ({ name, count }) => count > 0 && here?.items.every(({ source }) => source !== name),
  );
  return missing.map(({ name }) => (
    <div key={name} class="card">
      <p>{texts.home.offer(name)}</p>
      <div class="notes-ways">
        <Button
          kind="main"
          onClick={() => {
            arranging.value = { what: "place", source: name };
          }}
        >
          {texts.home.putHere}
        </Button>
        {canDecline && (
          <Button
            onClick={() => {
              declined.value.value = true;
            }}
          >
            {texts.home.noThanks}
          </Button>
        )}
      </div>
    </div>
  ));
}
