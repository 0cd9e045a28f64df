// Sets `data-idle` on <html> while the app has loaded and drawn everything. Browser tests wait for it.

const pending = new Set<unknown>();
const conditions = new Set<() => boolean>();
let hasChanged = false;
/** True at first, so that nothing is scheduled before `startIdleSignal`. */
let isChecking = true;

/** Call this after the first render. */
export function startIdleSignal(): void {
  isChecking = false;
  markBusy();
}

/** Removes the attribute until a whole frame has passed without a change. */
export function markBusy(): void {
  hasChanged = true;
  if (!isChecking) {
    isChecking = true;
    document.documentElement.removeAttribute("data-idle");
    checkAfterFrame();
  }
}

/** Keeps the app busy until `work` is settled. Pass a `signal` if aborted work may never settle. */
export function busyUntil<T>(work: Promise<T>, signal?: AbortSignal): Promise<T> {
  const end = () => {
    signal?.removeEventListener("abort", end);
    pending.delete(end);
    markBusy();
  };
  if (!signal?.aborted) {
    signal?.addEventListener("abort", end);
    pending.add(end);
    markBusy();
  }
  return work.finally(end);
}

/** Keeps the app busy until `condition` is false for the first time. It is checked after each frame. */
export function busyWhile(condition: () => boolean): void {
  conditions.add(condition);
  markBusy();
}

/** Preact runs effects at the same point, and they can start requests. */
function checkAfterFrame(): void {
  requestAnimationFrame(() => setTimeout(check));
}

function check(): void {
  for (const condition of conditions) {
    hasChanged = true;
    if (!condition()) {
      conditions.delete(condition);
    }
  }
  if (pending.size === 0 && (hasChanged || document.fonts.status === "loading")) {
    hasChanged = false;
    checkAfterFrame();
  } else {
    isChecking = false;
    document.documentElement.toggleAttribute("data-idle", pending.size === 0);
  }
}
