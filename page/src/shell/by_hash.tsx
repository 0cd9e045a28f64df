// Opens the thought of a bookmark, or of a link from another tab.

import { changesNodes, useAnswer } from "../api/use_answer.ts";
import { texts } from "../texts/texts.ts";
import { placeOfThought } from "./address.ts";
import { useRedirect } from "./redirect.ts";
import { RESUMED, addressTo, goInstead, type ScreenProps } from "./route.ts";
import { Sheet } from "./sheet.tsx";

export function ByHash({ space, names: [hash = "", ...names] }: ScreenProps) {
  const { value, problem } = useAnswer("POST /v1/nodes/read", { space, body: { hashes: [hash] } }, changesNodes());
  const key = value?.items[0]?.key;
  const isResumed = names[0] === RESUMED;
  const isMissing = value?.items.length === 0 || problem !== null;
  useRedirect(key ?? null, (found) => goInstead(space, ...placeOfThought(found, isResumed ? [] : names)));
  useRedirect(key === undefined && isResumed && isMissing ? "home" : null, (home) => goInstead(space, home));
  const isGone = value?.items.length === 0 || (problem !== null && problem.status !== 0);
  return isGone && !isResumed ? (
    <Sheet title={texts.thought.gone}>
      <p class="soft">{texts.thought.goneWhy}</p>
      <p>
        <a href={addressTo("trash")}>{texts.alive.kinds.trash.name}</a>
      </p>
    </Sheet>
  ) : null;
}
