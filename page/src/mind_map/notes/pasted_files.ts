// Puts pasted pictures and other files on a topic.

import { useLayoutEffect, useRef } from "preact/hooks";
import { canEdit } from "../../api/spaces.ts";
import { loadPart } from "../../shell/loading.ts";
import { attempt } from "../../shell/notice.tsx";
import { filesIn } from "../clipboard.ts";
import { lastChildOf } from "../edits.ts";
import type { View } from "../view.ts";
import { hasTreeFocus } from "../viewer.tsx";
import { wordsOf } from "./cross_links.ts";
import { freshKey } from "./identity.ts";
import type { NoteMap } from "./note_map.ts";
import { entryOf } from "./rewriting.ts";

export function usePastedFiles(map: NoteMap, view: View): void {
  const latest = useRef(view);
  latest.current = view;
  useLayoutEffect(() => {
    const onPaste = (event: ClipboardEvent) => {
      const files = filesIn(event);
      const field = (event.target as Element).closest?.<HTMLTextAreaElement>(".mind-map-field");
      if (files.length > 0 && canEdit(view.space) && (field || hasTreeFocus())) {
        event.preventDefault();
        void attempt(() => paste(map, latest.current, files, field));
      }
    };
    document.addEventListener("paste", onPaste);
    return () => document.removeEventListener("paste", onPaste);
  }, [map]);
}

async function paste(map: NoteMap, view: View, files: File[], field: HTMLTextAreaElement | null) {
  const { storeFiles } = await loadPart(() => import("../../editor/writing/pasting.ts"));
  const tree = map.tree.peek();
  if (tree === null) {
    return;
  }
  const { structure } = map;
  const embeds = storeFiles({ space: map.space, key: tree.root }, () => structure.title, files);
  const entry = entryOf(structure, view.selected.key);
  if (field?.isConnected && view.selected.key !== tree.root) {
    const space = /\S$/.test(field.value.slice(0, field.selectionEnd)) ? " " : "";
    field.setRangeText(space + embeds, field.selectionEnd, field.selectionEnd, "end");
    field.dispatchEvent(new Event("input"));
  } else if (entry?.level === 0) {
    const label = `${wordsOf(entry.label)} ${embeds}`.trim();
    map.change([{ op: "rename", key: entry.key, label }], embeds);
  } else {
    // Links name the title and headings, so these stay as they are.
    const at = lastChildOf(tree, entry?.key ?? tree.root);
    const key = freshKey();
    if (map.change([{ op: "add", key, label: embeds, ...at }], embeds)) {
      view.select(key, at.parent);
    }
  }
}
