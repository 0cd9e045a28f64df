// Loads the card of pending erasures only where there are some.

import { asksPerson } from "../actions/erasing.ts";
import type { SpaceId } from "../api/space.ts";
import { erases, useAnswer } from "../api/use_answer.ts";
import { onDemand } from "../shell/on_demand.tsx";

const Pending = onDemand(async () => (await import("./pending.tsx")).Pending);

export function ErasureCard({ space }: { space: SpaceId }) {
  const { value, refresh } = useAnswer("GET /v1/erasures", { space }, erases);
  return (
    value?.pending.some(asksPerson) && <Pending space={space} value={value} refresh={refresh} />
  );
}
