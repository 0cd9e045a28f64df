// Loads the card of pending erasures only where there are some.

import type { ComponentType } from "preact";
import { useEffect, useState } from "preact/hooks";
import { erases, useAnswer } from "../api/use_answer.ts";
import { loadPart } from "../shell/loading.ts";
import { tellNotLoaded } from "../shell/notice.tsx";
import { asksPerson } from "./erasing.ts";
import type { PendingProps } from "./pending.tsx";

export function ErasureCard() {
  const [Pending, setPending] = useState<ComponentType<PendingProps> | null>(null);
  const { value, refresh } = useAnswer("GET /v1/erasures", {}, erases);
  const isShown = value?.pending.some(asksPerson);
  useEffect(() => {
    if (isShown) {
      loadPart(() => import("./pending.tsx")).then(
        (loaded) => setPending(() => loaded.Pending),
        tellNotLoaded,
      );
    }
  }, [isShown]);
  return Pending && value && isShown ? <Pending value={value} refresh={refresh} /> : null;
}
