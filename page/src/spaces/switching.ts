// Changes the space after a navigation, by the rule of `api/space.ts`.

import { useLayoutEffect } from "preact/hooks";
import { busyWhile, hasPendingWork } from "../api/idle.ts";
import { setSpace, spaceHolds } from "../api/space.ts";
import { isSwitching, wantedSpace } from "../shell/panes.ts";

const CHECK_MS = 4;

/** For a component above all screens. They are unmounted in the same round of rendering. */
export function useSwitching(): void {
  useLayoutEffect(() => {
    const check = () => {
      if (hasPendingWork() || [...spaceHolds].some((holds) => holds())) {
        timer = setTimeout(check, CHECK_MS);
      } else {
        setSpace(wantedSpace.value);
      }
    };
    let timer: ReturnType<typeof setTimeout> | undefined;
    if (!isSwitching.value) {
      return undefined;
    }
    busyWhile(() => isSwitching.value);
    // Preact cleans up the screens' effects after the next frame, and these may still save.
    const frame = requestAnimationFrame(() => {
      timer = setTimeout(check, 1);
    });
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
    };
  }, [isSwitching.value]);
}
