// Lets a founder hide a text, or show it again.

import { ask } from "../api/client.ts";
import type { CircleDocument } from "../api/schema.ts";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { moderation as words } from "./moderation_texts.ts";
import { canModerate } from "./question.tsx";

interface HideButtonProps {
  circle: CircleDocument;
  of: { id: string; text: string; hidden?: boolean };
  onDone?: () => void;
}

export function HideButton({ circle, of: { id, text, hidden = false }, onDone }: HideButtonProps) {
  const decide = (isHidden: boolean) =>
    ask("POST /v1/circles/{id}/hidden", {
      path: { id: circle.id },
      body: { contribution: id, hidden: isHidden },
    });
  const press = async () => {
    await decide(!hidden);
    const undo = { name: texts.common.undo, run: () => decide(hidden), isUndo: true };
    tell(hidden ? words.shownNow : words.hiddenNow, undo);
    onDone?.();
  };
  const name = hidden ? words.show : words.hide;
  return canModerate(circle) ? (
    <Button kind="text" name={`${name}: ${text}`} onClick={press}>
      {name}
    </Button>
  ) : null;
}
