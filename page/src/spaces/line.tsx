// The line above everything: who can read the open screen of a shared space.

import { isSwitching } from "../shell/panes.ts";
import { addressTo } from "../shell/route.ts";
import { space } from "./current.ts";
import { MoveDialog } from "./move.tsx";
import { nameOfSpace, readersOf, words } from "./texts.ts";

const NAMED_IF_NARROW = 1;

/** It also holds the dialog of a move, which outlives the sheet of the note. */
export function SpaceLine() {
  const shown = space.value;
  if (shown === undefined || isSwitching.value) {
    return null;
  }
  if (shown.personal) {
    return <MoveDialog />;
  }
  const isRemoved = shown.role === "removed";
  const kind = isRemoved ? "is-removed" : "";
  const [all, few] = isRemoved
    ? [words.wasRemoved, words.wasRemoved]
    : [readersOf(shown), readersOf(shown, NAMED_IF_NARROW)];
  return (
    <>
      <aside class={`space-line ${kind}`} aria-label={words.whoReads}>
        <a href={addressTo("settings", "sharing")} title={all}>
          <strong dir="auto">{nameOfSpace(shown)}</strong>
          <span class="space-wide">{all}</span>
          <span class="space-narrow">{few}</span>
          {(isRemoved || shown.role === "reader") && <em>{words.readOnly}</em>}
        </a>
      </aside>
      <MoveDialog />
    </>
  );
}
