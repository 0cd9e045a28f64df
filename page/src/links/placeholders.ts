// A link to a note of another space has only a placeholder in its own. That leads to the note.

import { meantBy } from "../actions/linking.ts";
import type { NodeRef, VaultNode } from "../api/space.ts";
import { sharedFolders } from "../api/spaces.ts";
import { useReading } from "../api/use_answer.ts";
import { useRedirect } from "../shell/redirect.ts";
import { goInstead } from "../shell/route.ts";

/** Opens the note for which a node stands; returns whether the node is not to be shown. */
export function useNoteInstead(node: VaultNode | null): boolean {
  const note = useNoteElsewhere(node);
  useRedirect(note || null, ({ space, key }) => goInstead(space, "thought", key));
  return note !== false;
}

/** Returns the note for which a node stands: false if there is none, null until that is known. */
export function useNoteElsewhere(node: VaultNode | null): NodeRef | false | null {
  const mayStand = node?.type === "placeholder" && !node.body && sharedFolders.value.length > 0;
  const key = mayStand ? node.key : "";
  const { value, problem } = useReading(key, async () => {
    const found = mayStand && (await meantBy(key, node));
    return !!found && found.space !== node?.space && found;
  });
  return mayStand && problem === null && value;
}
