// Asks again and again for what no event tells of, as long as somebody looks.

import { useEffect } from "preact/hooks";

export function usePolling(refresh: () => void, everyMs = 1000): void {
  useEffect(() => {
    const timer = setInterval(() => document.hidden || refresh(), everyMs);
    return () => clearInterval(timer);
  }, []);
}
