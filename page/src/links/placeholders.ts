// A link to a note of another space has only a placeholder in its own. That leads to the note.

import type { NodeDocument } from "../api/schema.ts";
import { useReading } from "../api/use_answer.ts";
import { goToAddress } from "../shell/route.ts";
import { sharedFolders } from "../spaces/current.ts";
import { addressElsewhere, isElsewhere } from "../spaces/references.ts";
import { meantBy } from "../thought/linking.ts";

/** Opens the note for which a node stands; returns whether the node is not to be shown. */
export function useNoteInstead(node: NodeDocument | null): boolean {
  const mayStand = node?.type === "placeholder" && !node.body && sharedFolders.value.length > 0;
  const key = mayStand ? node.key : "";
  const { value, problem } = useReading(key, async (signal) => {
    const found = key && (await meantBy(key, key));
    const isLeaving = !!found && isElsewhere(found) && !signal.aborted;
    if (isLeaving) {
      goToAddress(addressElsewhere(found), "replace");
    }
    return isLeaving;
  });
  return mayStand && problem === null && value !== false;
}
