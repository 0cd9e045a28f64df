// Deletions of so many thoughts at once that the person is asked.

import { ask } from "../api/client.ts";
import type { HeldDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { tell } from "../shell/notice.tsx";
import { Button, SharedSign } from "../shell/pieces.tsx";
import { figure, texts } from "../texts/texts.ts";

export function Deletions({ held, onAnswer }: { held: readonly (HeldDocument & { space: SpaceId })[]; onAnswer: () => void }) {
  const { deletion } = texts.devices;
  return (
    <>
      {held.map(({ space, device, name, nodes, all_nodes: all, are_moved: areMoved }) => {
        const answer = async (keep: boolean) => {
          await ask("POST /v1/deletions/{id}", { space, path: { id: device }, body: { keep } });
          tell(keep ? deletion.kept : deletion.accepted);
          onAnswer();
        };
        return (
          <section key={device} class="deletion" role="alert">
            <h2>{(areMoved ? deletion.movedTitle : deletion.title)(name, figure(nodes), figure(all))}<SharedSign node={{ space }} /></h2>
            <p class="soft">{deletion.safe}</p>
            <p class="device-ways">
              <Button kind="main" onClick={() => answer(true)}>
                {deletion.keep}
              </Button>
              <Button onClick={() => answer(false)}>{deletion.accept}</Button>
            </p>
          </section>
        );
      })}
    </>
  );
}
