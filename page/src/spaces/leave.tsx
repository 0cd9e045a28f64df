// Asks before this device leaves a space, and again if something would be lost.

import { useState } from "preact/hooks";
import { ask, Problem } from "../api/client.ts";
import { readSpaces, type Space } from "../api/spaces.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { forgetVisitIn } from "../shell/route.ts";
import { nameOfSpace, words } from "../shell/space_names.ts";
import { texts } from "../texts/texts.ts";

export function Leave({ space, onClose }: { space: Space; onClose: () => void }) {
  // The daemon cannot tell what a closed space would lose.
  const [loss, setLoss] = useState(space.closed ? words.leave.unknownLoss : null);
  const name = nameOfSpace(space);
  const leave = async (force: boolean) => {
    try {
      await ask("DELETE /v1/spaces/{id}", {
        path: { id: space.id },
        query: { force },
      });
    } catch (error) {
      if (force || !(error instanceof Problem) || error.field !== "force") {
        throw error;
      }
      setLoss(error.message);
      return;
    }
    forgetVisitIn(space.id);
    tell(words.leave.done(name));
    await readSpaces();
  };
  return (
    <Dialog title={words.leave.title(name)} onClose={onClose}>
      {words.leave.means.map((each) => (
        <p key={each} class="soft">
          {each}
        </p>
      ))}
      <div class="dialog-ways">
        <Button onClick={onClose}>{texts.common.cancel}</Button>
        <Button kind="main" disabled={loss !== null} onClick={() => leave(false)}>
          {words.leave.action}
        </Button>
      </div>
      {/* It has a button of its own, so that a double click cannot agree to it. */}
      {loss !== null && (
        <div class="space-loss" role="alert">
          <p class="device-behind">{loss}</p>
          <Button onClick={() => leave(true)}>{words.leave.anyway}</Button>
        </div>
      )}
    </Dialog>
  );
}
