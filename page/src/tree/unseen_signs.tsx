// The signs of unseen changes: a count in the sidebar, and dots in the tree.

import { useComputed } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { type NodeRef, referenceTo } from "../api/space.ts";
import { vaultSpaces } from "../api/spaces.ts";
import { dotted, followUnseen, unseenCount } from "../api/unseen.ts";
import { texts } from "../texts/texts.ts";

/** It also reads the lists that the dots and the screen show. */
export function UnseenCount() {
  const spaces = vaultSpaces.value.filter((each) => each !== null);
  useEffect(() => {
    const stops = spaces.map(followUnseen);
    return () => {
      for (const stop of stops) {
        stop();
      }
    };
  }, [spaces.join()]);
  const count = unseenCount.value;
  return count === 0 ? null : (
    <small class="new-badge" role="img" aria-label={texts.sidebar.newPosts(count)}>
      {count > 99 ? "99+" : count}
    </small>
  );
}

/** The `key` of a folder is its path, with a slash at the end. */
export function UnseenDot({ of }: { of: NodeRef }) {
  const isUnseen = useComputed(() => dotted.value.has(referenceTo(of))).value;
  return isUnseen ? <i class="unseen-dot" role="img" aria-label={texts.changes.unseen} /> : null;
}
