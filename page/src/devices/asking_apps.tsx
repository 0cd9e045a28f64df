// Notices when apps ask for a token. What shows their requests is loaded only then.

import { changesTokenRequests, useAnswer } from "../api/use_answer.ts";
import { onDemand } from "../shell/on_demand.tsx";

const Banner = onDemand(async () => (await import("./token_requests.tsx")).TokenRequestBanner);

export function AskingApps() {
  const { value, refresh } = useAnswer(
    "GET /v1/token-requests",
    { space: null },
    changesTokenRequests,
  );
  return value?.items.length ? <Banner requests={value.items} refresh={refresh} /> : null;
}
