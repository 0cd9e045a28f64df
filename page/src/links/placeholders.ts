// A link to a note of another space has only a placeholder in its own. That leads to the note.

import type { NodeDocument } from "../api/schema.ts";
import { useReading } from "../api/use_answer.ts";
import { useRedirect } from "../shell/redirect.ts";
import { goToAddress } from "../shell/route.ts";
import { sharedFolders } from "../spaces/current.ts";
import { addressElsewhere, isElsewhere } from "../spaces/references.ts";
import { meantBy } from "../thought/linking.ts";

/** Opens the note for which a node stands; returns whether the node is not to be shown. */
export function useNoteInstead(node: NodeDocument | null): boolean {
  const mayStand = node?.type === "placeholder" && !node.body && sharedFolders.value.length > 0;
  const key = mayStand ? node.key : "";
  const { value, problem } = useReading(key, async () => {
    const found = key && (await meantBy(key, key));
    return !!found && isElsewhere(found) && addressElsewhere(found);
  });
  useRedirect(value || null, (address) => goToAddress(address, "replace"));
  return mayStand && problem === null && value !== false;
}
