// Keeps the folds and the selection of a map. The topics of a note have no lasting keys.

import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { SpaceId } from "../api/space.ts";
import { rememberedView, rememberView } from "./remembered_views.ts";
import { branchOf, initialFolds, type Tree } from "./tree.ts";
import { stateOf, useView, type View } from "./view.ts";

export function useRememberedView(space: SpaceId, tree: Tree): View {
  const id = `mind-map ${tree.root}`;
  useMemo(() => {
    const { folded, selected } = rememberedView({ space, key: tree.root });
    const keys = new Map([...fingerprints(tree)].map(([key, print]) => [print, key]));
    const state = stateOf(space, id, () => new Set());
    state.folded.value = folded
      ? new Set(folded.flatMap((each) => keys.get(each) ?? []))
      : initialFolds(tree);
    state.selected.value = (state.viewport && keys.get(selected ?? -1)) ?? null;
    state.alsoSelected.value = new Set();
  }, [id]);
  const view = useView(space, id, tree);
  const latest = useRef(view);
  latest.current = view;
  useLayoutEffect(() => {
    const save = () => {
      const { tree, state, selected } = latest.current;
      const prints = fingerprints(tree);
      const folded = [...state.folded.peek()].flatMap((key) => prints.get(key) ?? []);
      rememberView({ space, key: tree.root }, { folded, selected: prints.get(selected.key) ?? 0 });
    };
    document.addEventListener("visibilitychange", save); // also before a reload
    return () => {
      document.removeEventListener("visibilitychange", save);
      save();
    };
  }, [id]);
  return view;
}

/** Returns 24 bits of the FNV-1a hash of the labels on the way to each topic. */
function fingerprints(tree: Tree): Map<string, number> {
  const [prints, taken] = [new Map<string, number>(), new Map<number, number>()];
  for (const { topic } of branchOf(tree, tree.root)) {
    let hash = prints.get(topic.parent ?? "") ?? 0x811c9dc5;
    for (const sign of topic.parent === null ? topic.key : `/${topic.label}`) {
      hash = Math.imul(hash ^ (sign.codePointAt(0) as number), 0x01000193);
    }
    const namesakes = taken.get(hash) ?? 0;
    taken.set(hash, namesakes + 1);
    prints.set(topic.key, (hash & 0xffffff) + namesakes);
  }
  return prints;
}
