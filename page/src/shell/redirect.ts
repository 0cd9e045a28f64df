// Lets a screen lead on to another one, once the daemon has answered.

import { useLayoutEffect } from "preact/hooks";
import { place } from "./route.ts";

/** Calls `navigate` once for each `target` that is not null. While the search is open, it waits. */
export function useRedirect<T>(target: T | null, navigate: (target: T) => void): void {
  const isSearching = place.value[0] === "say";
  // A plain effect runs a frame later, and would close a search that has opened meanwhile.
  useLayoutEffect(() => {
    if (target !== null && !isSearching) {
      navigate(target);
    }
  }, [target, isSearching]);
}
