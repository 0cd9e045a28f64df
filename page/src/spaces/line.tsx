// The line above everything: who can read what each pane shows of a shared space.

import { type Space, spaceWith } from "../api/spaces.ts";
import { isSplit, visits } from "../shell/panes.ts";
import { addressTo, place } from "../shell/route.ts";
import { nameOfSpace, readersOf, words } from "../shell/space_names.ts";

const NAMED_IF_NARROW = 1;

export function SpaceLine() {
  const left = visits.main.value?.space ?? null;
  const right = isSplit.value ? (visits.second.value?.space ?? null) : left;
  // The search stands over the note, and belongs to no space.
  const isCovered = place.value[0] === "say";
  return (left ?? right) === null ? null : (
    <aside class={isCovered ? "space-line is-covered" : "space-line"} aria-label={words.whoReads}>
      <Readers of={spaceWith(left)} isNarrow={left !== right} />
      {left !== right && <Readers of={spaceWith(right)} isNarrow />}
    </aside>
  );
}

function Readers({ of: space, isNarrow }: { of: Space | undefined; isNarrow: boolean }) {
  if (space === undefined || space.personal) {
    return <span />;
  }
  const isRemoved = space.role === "removed";
  const readers = (most?: number) => (isRemoved ? words.wasRemoved : readersOf(space, most));
  return (
    <a
      class={isRemoved ? "is-removed" : ""}
      href={addressTo("settings", "sharing")}
      title={readers()}
    >
      <strong dir="auto">{nameOfSpace(space)}</strong>
      <span class="space-wide">{readers(isNarrow ? NAMED_IF_NARROW : undefined)}</span>
      <span class="space-narrow">{readers(NAMED_IF_NARROW)}</span>
      {(isRemoved || space.role === "reader") && <em>{words.readOnly}</em>}
    </a>
  );
}
