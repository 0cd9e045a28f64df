// The difference of a note from the version that the person last saw.

import type { UnseenChange } from "../api/schema.ts";
import { erases, useAnswer } from "../api/use_answer.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { goIn } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { Difference } from "../thought/difference.tsx";
import { membersOf, pathOf } from "./naming.ts";

interface Props {
  space: string;
  change: UnseenChange;
  onClose: () => void;
}

export function UnseenDifference({ space, change, onClose }: Props) {
  const { key, kind } = change;
  const { value, problem } = useAnswer(
    "GET /v1/unseen/{key}",
    { space, path: { key } },
    (event) => event.key === key || erases(event),
  );
  return (
    <Dialog title={pathOf(change)} onClose={onClose}>
      <p class="soft">
        {texts.changes.kinds[kind]} · <bdi>{membersOf(change)}</bdi>
      </p>
      <ErrorLine problem={problem} />
      <Difference of={problem === null ? value : null} />
      <div class="dialog-ways">
        <Button onClick={onClose}>{texts.common.close}</Button>
        <Button
          kind="main"
          onClick={() => goIn(space, kind === "deleted" ? "trash" : "thought", key)}
        >
          {texts.changes.open}
        </Button>
      </div>
    </Dialog>
  );
}
