// The line above everything: who can read the open screen of a shared space.

import { isSwitching } from "../shell/panes.ts";
import { addressTo, place } from "../shell/route.ts";
import { space } from "./current.ts";
import { MoveDialog } from "./move.tsx";
import { isInSharedFolder } from "./new_notes.ts";
import { nameOfSpace, readersOf, words } from "./texts.ts";

const NAMED_IF_NARROW = 1;
const VAULT_LISTS = new Set(["home", "alive", "tag", "say"]);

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
  const listsVault = isInSharedFolder.value && VAULT_LISTS.has(place.value[0]);
  const instead = isRemoved ? words.wasRemoved : listsVault && words.alsoPrivate;
  const [all, few] = [instead || readersOf(shown), instead || readersOf(shown, NAMED_IF_NARROW)];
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
