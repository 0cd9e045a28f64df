// Says that an operator of a search was not applied, or that results may be missing.

import { useEffect } from "preact/hooks";
import type { SearchList } from "../api/schema.ts";
import { loadMessages, messageOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";

/** A phone's own search has no remark. */
export interface Remarked extends Partial<Pick<SearchList, "remark" | "messages">> {
  /** Set by a phone that searches without a connection. */
  ignoresOperators?: boolean;
}

export function SearchRemark({ answer }: { answer: Remarked | null }) {
  const remark = answer?.ignoresOperators ? texts.finding.offlineOperators : answer?.remark;
  useEffect(() => void (remark && loadMessages()), [remark]);
  return remark ? (
    <p class="soft" role="status">
      {messageOf({ ...answer, remark }, "remark")}
    </p>
  ) : null;
}
