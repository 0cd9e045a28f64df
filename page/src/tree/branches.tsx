// One of the trees: each level is asked for when it is opened.

import { useComputed } from "@preact/signals";
import { useEffect, useRef, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { TreeEntry, TreeEntries } from "../api/schema.ts";
import { useReading } from "../api/use_answer.ts";
import { Button } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { addressTo, behind } from "../shell/route.ts";
import { canEdit } from "../spaces/current.ts";
import { figure } from "../texts/texts.ts";
import { dropFolder, focusedNext, open, selected } from "./state.ts";
import { arrange, words } from "./texts.ts";

export type Kind = "folder" | "unfiled" | "tag";

const FIRST = 200;
const MOST_AT_ONCE = 1000;

/** Returns what is right below a place, and a function that reads more of it, or null. */
export function useBranches(tree: Kind, below: string): [readonly TreeEntry[], (() => void) | null] {
  const [count, setCount] = useState(FIRST);
  const read = async (signal: AbortSignal) => {
    let all: TreeEntries = { items: [], next: null };
    do {
      const query = { tree, below, limit: Math.min(count, MOST_AT_ONCE), cursor: all.next };
      const page: TreeEntries = await ask("GET /v1/tree", { query, signal });
      all = { items: [...all.items, ...page.items], next: page.next };
    } while (all.next !== null && all.items.length < count);
    return all;
  };
  const { value, refresh } = useReading(`${tree} ${below}`, read, ({ type }) => /^(?:node|edge)\./.test(type) || (tree === "folder" && type === "land.changed"));
  const more = () => {
    setCount(2 * count);
    refresh();
  };
  return [value?.items ?? [], value?.next ? more : null];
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
        <Branch key={`${branch.key} ${branch.below}`} tree={tree} way={`${way}\n${branch.below}`} branch={branch} />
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

function Branch({ tree, way, branch }: { tree: Kind; way: string; branch: TreeEntry }) {
  const { key, count } = branch;
  const name = nameOf({ label: branch.name });
  const isOpen = open.value.has(way);
  const toggle = () => (open.value = isOpen ? new Set([...open.value].filter((each) => each !== way)) : new Set([...open.value, way]));
  // A folder and a tag only hold others; a parent is a thought that one reads, too.
  const isHolder = key === null || (tree === "tag" && key.startsWith("tag:") && count > 0);
  const path = tree === "folder" ? branch.below : undefined;
  const { row, isSelected, takesDrop } = useArranged(path);
  const state = isSelected ? arrange.isSelected : undefined;
  return (
    <li class={takesDrop ? "tree-drop" : undefined}>
      <div
        ref={row}
        class={isSelected ? "tree-row tree-selected" : "tree-row"}
        data-path={path}
        data-key={tree === "tag" ? undefined : (key ?? undefined)}
        draggable={path?.includes("/")}
      >
        {(isHolder || count > 0) && (
          <button type="button" aria-expanded={isOpen} aria-label={isHolder ? undefined : words.below(name)} aria-description={state} onClick={toggle}>
            {isHolder && <span dir="auto">{name}</span>}
            {isHolder && count > 0 && <small>{figure(count)}</small>}
          </button>
        )}
        {!isHolder && <Leaf of={key} name={name} state={state} />}
      </div>
      {tree !== "tag" && canEdit.value && (
        // The keyboard has the menu key and Shift+F10.
        <button type="button" class="menu-button tree-more" tabIndex={-1} aria-haspopup="menu" aria-label={arrange.menu} aria-description={name}>
          <svg class="menu-dots" viewBox="0 0 16 16" aria-hidden="true">
            <path d="M3 8h.01M8 8h.01M13 8h.01" />
          </svg>
        </button>
      )}
      {isOpen && <Below tree={tree} way={way} below={branch.below} />}
    </li>
  );
}

/** Returns the state of a row of the folders. It is drawn anew only if its own changes. */
function useArranged(path: string | undefined) {
  const row = useRef<HTMLDivElement>(null);
  const isSelected = useComputed(() => path !== undefined && selected.value.has(path)).value;
  const takesDrop = useComputed(() => dropFolder.value === path).value;
  const isNext = useComputed(() => focusedNext.value === path).value;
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

function Below({ tree, way, below }: { tree: Kind; way: string; below: string }) {
  return <Level tree={tree} way={way} branches={useBranches(tree, below)} />;
}

export function Leaf({ of: key, name, state }: { of: string; name: string; state?: string | undefined }) {
  const isOpen = useComputed(() => behind.value?.[1] === key && ["thought", "mind-map"].includes(behind.value[0])).value;
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => void (isOpen && link.current?.scrollIntoView({ block: "nearest" })), [isOpen]);
  return (
    <a ref={link} href={addressTo("thought", key)} aria-current={isOpen ? "page" : undefined} aria-description={state} title={name} dir="auto">
      {name}
    </a>
  );
}
