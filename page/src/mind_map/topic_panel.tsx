// The text of the selected topic, beside the map.

import type { ComponentType } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { NodeDocument } from "../api/schema.ts";
import { changesNodes, useAnswer } from "../api/use_answer.ts";
import { loadPart } from "../shell/loading.ts";
import { tellNotLoaded } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { addressTo, go } from "../shell/route.ts";
import type { Action } from "./actions.ts";
import { useSettled } from "./suggestions.tsx";
import { words } from "./texts.ts";
import { topicOf } from "./tree.ts";
import type { View } from "./view.ts";

const MOST_WAITED_FRAMES = 300;

/** The actions of any topic that is a node. */
export function nodeActions({ selected: { key }, state }: View) {
  const openText = () => {
    state.hasPanel.value = true;
    focusEditor(document.activeElement, MOST_WAITED_FRAMES);
  };
  return {
    text: { name: words.text, keys: ["Ctrl+Enter", "F4"], run: openText },
    note: { name: words.openNote, run: () => go("thought", key) },
    map: { name: words.openMap, run: () => go("mind-map", key) },
    neighbourhood: { name: words.openNeighbourhood, run: () => go("neighbourhood", key) },
  } satisfies Record<string, Action>;
}

/** The editor comes a moment after the panel. It gets the focus unless that has moved since. */
function focusEditor(from: Element | null, frames: number): void {
  const host = document.querySelector(".mind-map-panel .thought-text > div:not([hidden])");
  const editor = host?.shadowRoot?.querySelector<HTMLElement>(".cm-content");
  if (document.activeElement === from && frames > 0) {
    editor ? editor.focus() : requestAnimationFrame(() => focusEditor(from, frames - 1));
  }
}

/** A topic that is still being typed has no text. */
export function TopicPanel({ view, isDraft = false }: { view: View; isDraft?: boolean }) {
  const { selected } = view;
  const key = useSettled(isDraft ? null : selected.key);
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
  const [Editor, setEditor] = useState<ComponentType<{ node: NodeDocument }> | null>(null);
  useEffect(() => {
    const loading = loadPart(() => import("./topic_editor.tsx"));
    loading.then(({ TopicEditor }) => setEditor(() => TopicEditor), tellNotLoaded);
  }, []);
  return node && Editor && <Editor node={node} />;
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
