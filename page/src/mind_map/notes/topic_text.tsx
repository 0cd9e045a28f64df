// The editor of a topic's paragraphs. Each run of them between its children has its own.

import { effect } from "@preact/signals";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Awareness } from "y-protocols/awareness";
import { Doc, type Text } from "yjs";
import type { VaultNode } from "../../api/space.ts";
import { isDendron } from "../../editor/dendron.ts";
import type { OpenEditor } from "../../editor/editor.ts";
import { loadEditor } from "../../editor/loading.ts";
import { replaceText } from "../../editor/replace_text.ts";
import { tellNotLoaded } from "../../shell/notice.tsx";
import { keepRefused } from "../../shell/saving.tsx";
import type { Change } from "../editable_map.ts";
import { words } from "../texts.ts";
import type { NoteMap } from "./note_map.ts";
import {
  type Passage,
  passageOf,
  readPassage,
  withoutBlankEnds,
  writePassage,
} from "./passages.ts";
import { entryOf } from "./rewriting.ts";
import { passagesOf, type Structure } from "./structure.ts";

interface TopicTextProps {
  map: NoteMap;
  node: VaultNode;
  of: string;
  onEditor: (editor: OpenEditor | null) => void;
}

export function TopicText(props: TopicTextProps) {
  const [count] = useState(() => {
    const { structure } = props.map;
    const entry = entryOf(structure, props.of);
    return entry ? Math.max(passagesOf(structure.text, entry).length, 1) : 0;
  });
  return Array.from({ length: count }, (_, index) => (
    <PassageEditor key={index} {...props} index={index} />
  ));
}

function PassageEditor({
  map,
  node,
  of: key,
  index,
  onEditor,
}: TopicTextProps & { index: number }) {
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const [doc, leaving] = [new Doc(), new AbortController()];
    const live = { text: doc.getText(), awareness: new Awareness(doc) };
    const unbind = bind(live.text, map, key, index);
    const { signal } = leaving;
    loadEditor().then(({ editorOf }) => {
      const shown = { ...node, title: () => node.label, isDendron: isDendron(node), signal };
      const editor = host.current && !signal.aborted ? editorOf(host.current, live, shown) : null;
      if (index === 0) {
        onEditor(editor);
      }
    }, tellNotLoaded);
    return () => {
      unbind();
      leaving.abort();
      doc.destroy();
    };
  }, []);
  return (
    <div class="thought-text" dir="auto">
      <div ref={host} />
    </div>
  );
}

/** Keeps a text equal to a passage. A list that is typed stays in it, though its items are topics. */
function bind(text: Text, map: NoteMap, key: string, index: number): () => void {
  let passage: Passage | undefined;
  let known: Structure | null = null;
  let step: Change | null = null;
  text.observe((_, { origin }) => {
    if (origin !== map && passage && known) {
      const written = writePassage(known, passage, text.toString());
      if (written === null) {
        keepRefused(text, { title: known.title, text: text.toString() }, words.notInMarkdown);
        return;
      }
      const [rewrite, moved] = written;
      [known, passage] = [rewrite.after, moved];
      step = map.type(rewrite, step);
    }
  });
  return effect(() => {
    const structure = map.tree.value && map.structure;
    if (structure === known) {
      return;
    }
    known = structure;
    const entry = structure && entryOf(structure, key);
    passage = structure && entry ? passageOf(structure.text, entry, index) : undefined;
    const now = structure && passage ? readPassage(structure.text, passage) : "";
    if (now !== withoutBlankEnds(text.toString())) {
      replaceText(text, now, map);
    }
  });
}
