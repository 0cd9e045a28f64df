// Opens the thought of a bookmark, or of a link from another tab.

import { useEffect } from "preact/hooks";
import { changesNodes, useAnswer } from "../api/use_answer.ts";
import type { ScreenProps } from "../screens.ts";
import { texts } from "../texts/texts.ts";
import { placeOfThought } from "./address.ts";
import { addressTo, goInstead } from "./route.ts";
import { Sheet } from "./sheet.tsx";

export function ByHash({ names: [hash = "", ...names] }: ScreenProps) {
  const { value, problem } = useAnswer("POST /v1/nodes/read", { body: { hashes: [hash] } }, changesNodes());
  const key = value?.items[0]?.key;
  useEffect(() => {
    if (key !== undefined) {
      goInstead(...placeOfThought(key, names));
    }
  }, [key]);
  const isGone = value?.items.length === 0 || (problem !== null && problem.status !== 0);
  return isGone ? (
    <Sheet title={texts.thought.gone}>
      <p class="soft">{texts.thought.goneWhy}</p>
      <p>
        <a href={addressTo("alive", "trash")}>{texts.alive.kinds.trash.name}</a>
      </p>
    </Sheet>
  ) : null;
}
