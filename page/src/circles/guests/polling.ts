// Asks again from time to time: no event tells of what happens at the relay.

import { useEffect } from "preact/hooks";
import type { Live } from "../../api/use_answer.ts";

/** Refreshes an answer so many ms after it has come, or failed. */
export function usePolling({ value, problem, refresh }: Live<unknown>, ms: number): void {
  useEffect(() => {
    const timer = setTimeout(refresh, ms);
    return () => clearTimeout(timer);
  }, [value, problem, ms]);
}
