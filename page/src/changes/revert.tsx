// Shows what reverting a member's changes would do, and does it.

import { ask } from "../api/client.ts";
import type { UnseenList } from "../api/schema.ts";
import { useReading } from "../api/use_answer.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { tellUndoable } from "../shell/undo.ts";
import { texts } from "../texts/texts.ts";
import { pathOf } from "./naming.ts";

const words = texts.changes;

interface Props {
  space: string;
  member: string;
  /** The selected changes. */
  list: UnseenList;
  onClose: () => void;
}

export function RevertPreview({ space, member, list, onClose }: Props) {
  const body = { member, keys: list.items.map(({ key }) => key), position: list.position };
  const { value, problem } = useReading(list.position, (signal) =>
    ask("POST /v1/reverts", { space, body: { ...body, dry_run: true }, signal }),
  );
  const revert = async () => {
    const { items } = await ask("POST /v1/reverts", { space, body });
    const count = items.filter(({ effect }) => effect !== "keep").length;
    onClose();
    if (count > 0) {
      await tellUndoable(space, words.reverted(count));
    }
  };
  return (
    <Dialog title={words.revertBy(member)} onClose={onClose}>
      <p class="soft">{words.aboutRevert}</p>
      <ErrorLine problem={problem} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard scrolls it */}
      <ul class="past-version changes-preview" tabIndex={0}>
        {list.items.map((change, at) => {
          const planned = value?.items[at];
          return (
            <li key={change.key}>
              <span dir="auto">{pathOf(change)}</span>
              <small>
                {planned && (planned.conflict ? words.conflict : words.effects[planned.effect])}
              </small>
              <small dir="auto">
                {planned?.text?.removed && <del>{planned.text.removed}</del>}{" "}
                {planned?.text?.added && <ins>{planned.text.added}</ins>}
              </small>
            </li>
          );
        })}
      </ul>
      <div class="dialog-ways">
        <Button onClick={onClose}>{texts.common.cancel}</Button>
        {value?.items.some(({ effect }) => effect !== "keep") && (
          <Button kind="main" onClick={revert}>
            {words.revert}
          </Button>
        )}
      </div>
    </Dialog>
  );
}
