// What is selected and folded in a map, and what follows from that.

import { signal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import { nameInSpace, type SpaceId } from "../api/space.ts";
import { remembered } from "../shell/remembered.ts";
import { type Layout, layOut } from "./layout.ts";
import { topicSizes } from "./sizes.ts";
import {
  ancestorsOf,
  type Folded,
  initialFolds,
  type Row,
  rowsOf,
  type Topic,
  type Tree,
  topicOf,
} from "./tree.ts";
import type { Viewport } from "./viewport.ts";

const MOST_LINES = 6;

export const isOutline = remembered("map-outline");

const narrow = matchMedia("(max-width: 760px)");
export const isNarrow = signal(narrow.matches);
narrow.addEventListener("change", () => {
  isNarrow.value = narrow.matches;
});

/** It stays in memory until the page is reloaded. */
export class MapState {
  readonly selected = signal<string | null>(null);
  readonly alsoSelected = signal<ReadonlySet<string>>(new Set());
  readonly folded = signal<Folded>(new Set());
  readonly hasPanel = signal(false);
  /** Grows whenever the selection must come into view, also if it has not changed. */
  readonly reveals = signal(0);
  /** Grows whenever the selection must be large enough to read. */
  readonly closeUps = signal(0);
  /** The first time, the map is fitted into the window. */
  viewport: Viewport | null = null;
  /** Whether the person has panned or zoomed. */
  hasOwnView = false;
  /** The topic that keeps its place on the screen in the next layout. */
  anchor: string | null = null;
}

const states = new Map<string, MapState>();
const sizes = { wide: topicSizes(MOST_LINES), narrow: topicSizes(MOST_LINES, true) };

export interface View {
  space: SpaceId;
  state: MapState;
  tree: Tree;
  rows: readonly Row[];
  /** Null in the outline. */
  layout: Layout | null;
  /** Always one that is shown. */
  selected: Topic;
  /** Unfolds what hides the topic. A topic that is about to be added is revealed by its `parent`. */
  select: (key: string, parent?: string) => void;
  /** The selected topics that are below no other selected one, in reading order. */
  branches: readonly string[];
  /** Selects several topics; the first is the current one. */
  selectAll: (keys: readonly string[]) => void;
  /** Returns the tree with all its formulas and pictures. */
  wholeTree: () => Promise<Tree>;
  setFolded: (key: string, isFolded: boolean) => void;
}

/** `id` names the map among those of its space. */
export function useView(space: SpaceId, id: string, tree: Tree, foldsAtFirst = initialFolds): View {
  const state = useMemo(() => stateOf(space, id, () => foldsAtFirst(tree)), [id]);
  const folded = state.folded.value;
  const rows = useMemo(() => rowsOf(tree, folded), [tree, folded]);
  const layout = useMemo(
    () =>
      isOutline.value
        ? null
        : layOut(rows, isNarrow.value ? sizes.narrow : sizes.wide, !isNarrow.value),
    [rows, isOutline.value, isNarrow.value],
  );
  const shown = useMemo(() => new Set(rows.map(({ topic }) => topic.key)), [rows]);
  const wanted = state.selected.value ?? tree.root;
  const selected = [wanted, ...ancestorsOf(tree, wanted)].find((key) => shown.has(key));

  const select = (key: string, parent?: string) => {
    const above = parent === undefined ? [] : [parent];
    const hiding = new Set([...above, ...ancestorsOf(tree, parent ?? key)]);
    const now = state.folded.peek();
    if ([...hiding].some((each) => now.has(each))) {
      state.anchor = selected ?? null;
      state.folded.value = new Set([...now].filter((each) => !hiding.has(each)));
    }
    selectAll([key]);
  };
  const selectAll = ([first = tree.root, ...others]: readonly string[]) => {
    state.selected.value = first;
    if (others.length + state.alsoSelected.peek().size > 0) {
      state.alsoSelected.value = new Set(others);
    }
  };
  const setFolded = (key: string, isFolded: boolean) => {
    const next = new Set(state.folded.peek());
    if (isFolded && key !== tree.root) {
      next.add(key);
    } else {
      next.delete(key);
    }
    state.anchor = key;
    state.folded.value = next;
  };
  const topic = topicOf(tree, selected ?? tree.root);
  const branches = topmost(rows, topic.key, state.alsoSelected.value);
  const wholeTree = async () => tree;
  return {
    space,
    state,
    tree,
    rows,
    layout,
    selected: topic,
    branches,
    select,
    selectAll,
    setFolded,
    wholeTree,
  };
}

/** The root counts only if it is selected alone. */
function topmost(rows: readonly Row[], current: string, others: ReadonlySet<string>): string[] {
  const keys = [];
  let above = Number.POSITIVE_INFINITY;
  for (const { topic, depth } of others.size > 0 ? rows.slice(1) : []) {
    if (depth <= above) {
      const isSelected = topic.key === current || others.has(topic.key);
      above = isSelected ? depth : Number.POSITIVE_INFINITY;
      keys.push(...(isSelected ? [topic.key] : []));
    }
  }
  return keys.length > 0 ? keys : [current];
}

export function stateOf(space: SpaceId, id: string, folds: () => Folded): MapState {
  let state = states.get(nameInSpace(id, space));
  if (state === undefined) {
    state = new MapState();
    state.folded.value = folds();
    states.set(nameInSpace(id, space), state);
  }
  return state;
}
