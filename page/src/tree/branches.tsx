// One of the trees: each level is asked for when it is opened.

import { computed, useComputed } from "@preact/signals";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { TreeEntry, TreeEntries } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { useReading } from "../api/use_answer.ts";
import { UnseenDot } from "./unseen_signs.tsx";
import { shows, visits } from "../shell/panes.ts";
import { Button } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { addressIn } from "../shell/route.ts";
import { canEdit, sharedFolders, vaultSpaces } from "../api/spaces.ts";
import { inVault } from "../api/whole_vault.ts";
import { figure } from "../texts/texts.ts";
import { dropFolder, focusedNext, open, selected, wayTo } from "./state.ts";
import { arrange, words } from "./texts.ts";
import { type VaultEntry, atTopOfSpace, inPersonalFolder, withMergedTags } from "./vault.ts";

export type Kind = "folder" | "unfiled" | "tag";

const FIRST = 200;
const MOST_AT_ONCE = 1000;

/** Returns what is right below a place, and a function that reads more of it, or null. */
export function useBranches(tree: Kind, below: string, space: SpaceId): [readonly VaultEntry[], (() => void) | null] {
  const [count, setCount] = useState(FIRST);
  const readIn = async (space: string | null, signal: AbortSignal) => {
    let all: TreeEntries = { items: [], next: null };
    do {
      const query = { tree, below, limit: Math.min(count, MOST_AT_ONCE), cursor: all.next };
      const page: TreeEntries = await ask("GET /v1/tree", { query, signal, space });
      all = { items: [...all.items, ...page.items], next: page.next };
    } while (all.next !== null && all.items.length < count);
    return [{ ...all, space }];
  };
  const from = tree === "tag" ? vaultSpaces.value : [space];
  const read = (signal: AbortSignal) => (tree === "tag" ? inVault((each) => readIn(each, signal)) : readIn(space, signal));
  const { value, refresh } = useReading(`${from} ${tree} ${below}`, read, ({ type, space: its = null }) => from.includes(its) && (/^(?:node|edge)\./.test(type) || (tree === "folder" && type === "land.changed")));
  const more = () => {
    setCount(2 * count);
    refresh();
  };
  const entries = (value ?? [{ items: [], space }]).flatMap((each) => placed(each.items, tree, below, each.space));
  return [from.length > 1 ? withMergedTags(entries) : entries, value?.some(({ next }) => next) ? more : null];
}

function placed(entries: readonly TreeEntry[], tree: Kind, below: string, space: string | null): VaultEntry[] {
  if (tree === "folder" && space === null) {
    return inPersonalFolder(entries, below, sharedFolders.value);
  }
  const isTop = tree === "folder" && space !== null && below === "";
  return isTop ? atTopOfSpace(entries, space, sharedFolders.value) : entries.map((each) => ({ ...each, space }));
}

interface LevelProps {
  tree: Kind;
  /** The way to this level. */
  way: string;
  branches: ReturnType<typeof useBranches>;
}

export function Level({ tree, way, branches: [branches, more] }: LevelProps) {
  return (
    <ul>
      {branches.map((branch) => (
        <Branch key={`${branch.space} ${branch.key} ${branch.below}`} tree={tree} way={tree === "folder" ? wayTo(branch.below, branch.space) : `${way}\n${branch.below}`} branch={branch} />
      ))}
      {more && (
        <li class="tree-row">
          <Button kind="text" onClick={more}>
            {words.more}
          </Button>
        </li>
      )}
    </ul>
  );
}

function Branch({ tree, way, branch }: { tree: Kind; way: string; branch: VaultEntry }) {
  const { key, count, space, isShared } = branch;
  const mayArrange = canEdit(space) && !branch.isImplied;
  const name = nameOf({ label: branch.name });
  const isOpen = open.value.has(way);
  const toggle = () => (open.value = isOpen ? new Set([...open.value].filter((each) => each !== way)) : new Set([...open.value, way]));
  // A folder and a tag only hold others; a parent is a thought that one reads, too.
  const isHolder = key === null || (tree === "tag" && key.startsWith("tag:") && count > 0);
  const path = tree === "folder" && mayArrange ? branch.below : undefined;
  const { row, isSelected, takesDrop } = useArranged(path && wayTo(path, space));
  const state = isSelected ? arrange.isSelected : undefined;
  return (
    <li class={takesDrop ? "tree-drop" : undefined}>
      <div
        ref={row}
        class={isSelected ? "tree-row tree-selected" : "tree-row"}
        data-space={space ?? undefined}
        data-path={path}
        data-key={tree === "tag" || !mayArrange ? undefined : (key ?? undefined)}
        draggable={path?.includes("/") ?? (tree === "unfiled" && mayArrange)}
      >
        {(isHolder || count > 0) && (
          <button type="button" aria-expanded={isOpen} aria-label={isHolder ? undefined : words.below(name)} aria-description={state} onClick={toggle}>
            {isHolder && <span dir="auto">{name}</span>}
            {isHolder && count > 0 && <small>{figure(count)}</small>}
            {isShared && <small class="tree-shared">{words.shared}</small>}
            {isHolder && space !== null && tree === "folder" && <UnseenDot of={{ space, key: `${branch.below}/` }} />}
          </button>
        )}
        {!isHolder && <Leaf of={key} space={space} name={name} state={state} />}
        {!isHolder && space !== null && <UnseenDot of={{ space, key }} />}
      </div>
      {tree !== "tag" && mayArrange && (
        // The keyboard has the menu key and Shift+F10.
        <button type="button" class="menu-button tree-more" tabIndex={-1} aria-haspopup="menu" aria-label={arrange.menu} aria-description={name}>
          <svg class="menu-dots" viewBox="0 0 16 16" aria-hidden="true">
            <path d="M3 8h.01M8 8h.01M13 8h.01" />
          </svg>
        </button>
      )}
      {isOpen && <Below tree={tree} way={way} below={branch.below} space={space} />}
    </li>
  );
}

/** Returns the state of a row of the folders. It is drawn anew only if its own changes. */
function useArranged(way: string | undefined) {
  const row = useRef<HTMLDivElement>(null);
  const [isSelected, takesDrop, isNext] = useMemo(
    () => [
      computed(() => way !== undefined && selected.value.has(way)),
      computed(() => dropFolder.value === way),
      computed(() => focusedNext.value === way),
    ],
    [way],
  ).map(({ value }) => value);
  useEffect(() => {
    if (isNext) {
      focusedNext.value = null;
      row.current?.scrollIntoView({ block: "nearest" });
      if (document.activeElement?.matches("body, .tree *, dialog *")) {
        row.current?.querySelector<HTMLElement>("a, button")?.focus();
      }
    }
  }, [isNext]);
  return { row, isSelected, takesDrop };
}

function Below({ tree, way, below, space }: { tree: Kind; way: string; below: string; space: string | null }) {
  return <Level tree={tree} way={way} branches={useBranches(tree, below, space)} />;
}

export function Leaf({ of: key, space, name, state }: { of: string; space: string | null; name: string; state?: string | undefined }) {
  const isOpen = useComputed(() => shows(visits.main.value, { space, key })).value;
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => void (isOpen && link.current?.scrollIntoView({ block: "nearest" })), [isOpen]);
  return (
    <a ref={link} href={addressIn(space, "thought", key)} aria-current={isOpen ? "page" : undefined} aria-description={state} title={name} dir="auto">
      {name}
    </a>
  );
}
