// The space of the open screen. A request goes to it unless it names another one.
//
// Rule: the space changes only while no screen is mounted and no work is under way. So nothing
// that began in one space can continue in another, whose members would read it.

import { batch, type Signal, signal } from "@preact/signals";

/** Null for the personal space. It changes, so a module must not copy it into a constant. */
export let spaceId: string | null = spaceInAddress(globalThis.location?.search);
/** `spaceId` for computed values, and for the sidebar, which stays mounted. */
export const shownSpace = signal(spaceId);

/** The space cannot change while one of these returns true. */
export const spaceHolds = new Set<() => boolean>();
const listeners: (() => void)[] = [];

export function spaceInAddress(search: string): string | null {
  return new URLSearchParams(search).get("space");
}

/** Keeps the space from changing until `work` is settled. */
export function holdSpace<T>(work: T): Promise<Awaited<T>> {
  const hold = () => true;
  spaceHolds.add(hold);
  return Promise.resolve(work).finally(() => spaceHolds.delete(hold));
}

/** Calls `listener` after each change of the space, before its first screen is mounted. */
export function onSpaceChange(listener: () => void): void {
  listeners.push(listener);
}

/** Returns a module-level signal that is reset when the space changes. */
export function signalInSpace<T>(initial: T): Signal<T> {
  const state = signal(initial);
  onSpaceChange(() => {
    state.value = initial;
  });
  return state;
}

/** Only `spaces/switching.ts` calls this. */
export function setSpace(space: string | null): void {
  batch(() => {
    shownSpace.value = spaceId = space;
    for (const listener of listeners) {
      listener();
    }
  });
}

/** Returns the address of the page for a space, without a place in it. */
export function pageOf(space: string | null): string {
  return location.pathname + (space === null ? "" : `?${new URLSearchParams({ space })}`);
}

/** Returns a name for something that tabs share, such as a stored draft. Each space has its own. */
export function nameInSpace(name: string, space = spaceId): string {
  return space === null ? name : `${name}-${space}`;
}
