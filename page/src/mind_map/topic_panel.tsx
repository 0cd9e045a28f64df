// The text of the selected topic, beside the map.

import { signal } from "@preact/signals";
import type { ComponentChildren, ComponentType } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import type { NodeRef } from "../api/space.ts";
import { useNode } from "../api/use_answer.ts";
import type { OpenEditor } from "../editor/editor.ts";
import { loadPart } from "../shell/loading.ts";
import { tellNotLoaded } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { addressIn, goIn } from "../shell/route.ts";
import { beginWritingAhead, takeWrittenAhead } from "../shell/written_ahead.ts";
import type { Action } from "./actions.ts";
import { topicName } from "./names.ts";
import { useSettled } from "./suggestions.tsx";
import { words } from "./texts.ts";
import type { TopicEditorProps } from "./topic_editor.tsx";
import { type CrossLink, topicOf } from "./tree.ts";
import type { View } from "./view.ts";
import { focusTree } from "./viewer.tsx";

/** The topic whose editor gets the focus, and what was written meanwhile, as soon as it is there. */
const awaited = signal<string | null>(null);

/** Returns the editor of a topic's text, which tells when it is there. */
export type TopicTextOf = (
  key: string,
  onEditor: TopicEditorProps["onEditor"],
) => ComponentChildren;

export function textAction({ selected, state }: View): Action {
  const run = () => {
    state.hasPanel.value = true;
    awaited.value = selected.key;
    beginWritingAhead(); // else the next letter would rename the topic
  };
  return { name: words.text, keys: ["Ctrl+Enter", "F4"], run };
}

/** The actions of any topic that is a node. */
export function nodeActions(view: View) {
  const [{ space }, { key }] = [view, view.selected];
  return {
    text: textAction(view),
    note: { name: words.openNote, run: () => goIn(space, "thought", key) },
    map: { name: words.openMap, run: () => goIn(space, "mind-map", key) },
    neighbourhood: { name: words.openNeighbourhood, run: () => goIn(space, "neighbourhood", key) },
  } satisfies Record<string, Action>;
}

interface TopicPanelProps {
  view: View;
  /** A topic that is still being typed has no text. */
  isDraft?: boolean;
  /** Without it, each topic is a node. */
  textOf?: TopicTextOf | undefined;
  onUnlink?: ((link: CrossLink) => void) | undefined;
}

export function TopicPanel({ view, isDraft = false, textOf, onUnlink }: TopicPanelProps) {
  const { space, selected } = view;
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
        {isDraft || textOf ? (
          topicName(selected)
        ) : (
          <a href={addressIn(space, "thought", selected.key)}>{topicName(selected)}</a>
        )}
      </h2>
      {key !== null && <TopicText key={key} of={{ space, key }} textOf={textOf} />}
      <CrossLinks view={view} onUnlink={onUnlink} />
    </>
  );
}

function NodeText({ of, onEditor }: { of: NodeRef } & Pick<TopicEditorProps, "onEditor">) {
  const { value: node } = useNode(of);
  const [Editor, setEditor] = useState<ComponentType<TopicEditorProps> | null>(null);
  useEffect(() => {
    const loading = loadPart(() => import("./topic_editor.tsx"));
    loading.then(({ TopicEditor }) => setEditor(() => TopicEditor), tellNotLoaded);
  }, []);
  return node && Editor && <Editor node={node} onEditor={onEditor} />;
}

function TopicText({ of, textOf }: { of: NodeRef; textOf: TopicTextOf | undefined }) {
  const [editor, setOpenEditor] = useState<OpenEditor | null>(null);
  const isAwaited = awaited.value === of.key;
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
  return textOf?.(of.key, setOpenEditor) ?? <NodeText of={of} onEditor={setOpenEditor} />;
}

/** Also those whose other end is folded away, and so not drawn. */
function CrossLinks({ view: { tree, selected, select }, onUnlink }: TopicPanelProps) {
  const links = tree.links.flatMap((link) => {
    const { from, to } = link;
    const other = from === selected.key ? to : to === selected.key ? from : null;
    const arrow = other === to ? ("out" as const) : ("in" as const);
    return other !== null && tree.topics.has(other) ? [{ other, arrow, link }] : [];
  });
  return (
    links.length > 0 && (
      <section aria-label={words.crossLinks}>
        <h3 class="kind">{words.crossLinks}</h3>
        <ul class="mind-map-links">
          {links.map(({ other, arrow, link }, index) => (
            <li key={index}>
              <Button onClick={() => select(other)}>
                <span dir="auto">{topicName(topicOf(tree, other))}</span>
                <small class="faint">{link.label || words.arrows[arrow]}</small>
              </Button>
              {onUnlink && link.isRemovable && (
                <Button
                  onClick={() => {
                    focusTree();
                    onUnlink(link);
                  }}
                >
                  {words.removeLink}
                </Button>
              )}
            </li>
          ))}
        </ul>
      </section>
    )
  );
}
