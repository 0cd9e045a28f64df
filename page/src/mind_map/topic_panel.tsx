// The text of the selected topic, beside the map.

import { signal } from "@preact/signals";
import type { ComponentType } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { changesNodes, useAnswer } from "../api/use_answer.ts";
import type { OpenEditor } from "../editor/editor.ts";
import { loadPart } from "../shell/loading.ts";
import { tellNotLoaded } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { addressTo, go } from "../shell/route.ts";
import { beginWritingAhead, takeWrittenAhead } from "../shell/written_ahead.ts";
import type { Action } from "./actions.ts";
import { useSettled } from "./suggestions.tsx";
import { words } from "./texts.ts";
import type { TopicEditorProps } from "./topic_editor.tsx";
import { topicOf } from "./tree.ts";
import type { View } from "./view.ts";

/** The topic whose editor gets the focus, and what was written meanwhile, as soon as it is there. */
const awaited = signal<string | null>(null);

/** The actions of any topic that is a node. */
export function nodeActions({ selected: { key }, state }: View) {
  const openText = () => {
    state.hasPanel.value = true;
    awaited.value = key;
    beginWritingAhead(); // else the next letter would rename the topic
  };
  return {
    text: { name: words.text, keys: ["Ctrl+Enter", "F4"], run: openText },
    note: { name: words.openNote, run: () => go("thought", key) },
    map: { name: words.openMap, run: () => go("mind-map", key) },
    neighbourhood: { name: words.openNeighbourhood, run: () => go("neighbourhood", key) },
  } satisfies Record<string, Action>;
}

/** A topic that is still being typed has no text. */
export function TopicPanel({ view, isDraft = false }: { view: View; isDraft?: boolean }) {
  const { selected } = view;
  const key = useSettled(isDraft ? null : selected.key);
  useLayoutEffect(
    () => () => {
      awaited.value = null;
      takeWrittenAhead();
    },
    [selected.key],
  );
  return (
    <>
      <h2 dir="auto">
        {isDraft ? (
          nameOf(selected)
        ) : (
          <a href={addressTo("thought", selected.key)}>{nameOf(selected)}</a>
        )}
      </h2>
      {key !== null && <TopicText key={key} of={key} />}
      <CrossLinks view={view} />
    </>
  );
}

function TopicText({ of: key }: { of: string }) {
  const { value: node } = useAnswer("GET /v1/nodes/{key}", { path: { key } }, changesNodes(key));
  const [Editor, setEditor] = useState<ComponentType<TopicEditorProps> | null>(null);
  useEffect(() => {
    const loading = loadPart(() => import("./topic_editor.tsx"));
    loading.then(({ TopicEditor }) => setEditor(() => TopicEditor), tellNotLoaded);
  }, []);
  const [editor, setOpenEditor] = useState<OpenEditor | null>(null);
  const isAwaited = awaited.value === key;
  useLayoutEffect(() => {
    if (editor !== null && isAwaited) {
      awaited.value = null;
      const written = takeWrittenAhead();
      editor.focus();
      if (written !== "") {
        editor.type(written);
      }
    }
  }, [editor, isAwaited]);
  return node && Editor && <Editor node={node} onEditor={setOpenEditor} />;
}

/** Also those whose other end is folded away, and so not drawn. */
function CrossLinks({ view: { tree, selected, select } }: { view: View }) {
  const links = tree.links.flatMap(({ from, to, label }) => {
    const other = from === selected.key ? to : to === selected.key ? from : null;
    const arrow = other === to ? ("out" as const) : ("in" as const);
    return other !== null && tree.topics.has(other) ? [{ other, arrow, label }] : [];
  });
  return (
    links.length > 0 && (
      <section aria-label={words.crossLinks}>
        <h3 class="kind">{words.crossLinks}</h3>
        <ul class="thought-choice">
          {links.map(({ other, arrow, label }, index) => (
            <li key={index}>
              <Button onClick={() => select(other)}>
                <span dir="auto">{nameOf(topicOf(tree, other))}</span>
                <small class="faint">{label || words.arrows[arrow]}</small>
              </Button>
            </li>
          ))}
        </ul>
      </section>
    )
  );
}
