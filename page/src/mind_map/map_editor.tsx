// The editor of both kinds of mind map.

import type { ComponentChildren } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { deleteNote } from "../actions/deleting.ts";
import { moveCommands } from "../actions/move.tsx";
import { useCountedReading } from "../actions/pulses.ts";
import type { VaultNode } from "../api/space.ts";
import { canEdit } from "../api/spaces.ts";
import { ConflictBanner } from "../conflicts/banner.tsx";
import { Dialog } from "../shell/dialogs.tsx";
import { Finder } from "../shell/finder.tsx";
import type { Action, ActionEntry } from "./actions.ts";
import { editActions, linkActions, typeOver, useClipboard } from "./edit_actions.ts";
import type { Named } from "./editable_map.ts";
import type { Editing } from "./editing.ts";
import type { FieldProps } from "./field.tsx";
import type { TreeProps } from "./items.ts";
import { topicName } from "./names.ts";
import { Suggestions, useSuggestions } from "./suggestions.tsx";
import { words } from "./texts.ts";
import { TopicPanel, type TopicTextOf, textAction } from "./topic_panel.tsx";
import type { View } from "./view.ts";
import { ViewSwitch } from "./view_switch.tsx";
import { focusTree, Viewer } from "./viewer.tsx";

/** What the screen gives to a map of either kind. */
export interface MapProps {
  node: VaultNode;
  /** Shows the other kind, for a note that has a text and children. */
  otherKind: Action | false;
}

interface MapEditorProps extends Pick<TreeProps, "found" | "others"> {
  node: VaultNode;
  editing: Editing;
  view: View;
  /** The editor of a topic's text. Without it, each topic is a node. */
  textOf?: TopicTextOf;
  bar?: ComponentChildren;
  findBar?: ComponentChildren;
  actions: readonly ActionEntry[];
  mapActions: readonly ActionEntry[];
  /** Gets a click on a topic, while `view` still has the former selection. */
  onTopicClick?: (key: string, event: MouseEvent) => void;
  children?: ComponentChildren;
}

export function MapEditor(props: MapEditorProps) {
  const { node, editing, view, textOf } = props;
  const { space, tree, selected } = view;
  const mayEdit = canEdit(space);
  const [isFinding, setFinding] = useState(false);
  const [draft, isLinking] = [editing.draft.value, editing.linkStart.value !== null];
  editing.view = view;
  useClipboard(editing, view);
  useCountedReading(node);
  const attach = (note: Named) => editing.attach(note, selected.key);
  const isResting = draft === null && mayEdit;
  const suggestions = useSuggestions(
    view,
    isResting ? selected.key : null,
    Boolean(textOf),
    attach,
  );
  const field = useField(editing, view);

  const edit = editActions(editing, view);
  const text = textAction(view);
  const changes: ActionEntry[] = [
    ...[edit.child, edit.sibling, edit.before, edit.rename, edit.delete],
    { name: words.attachOther, keys: ["Alt+A"], run: () => setFinding(true) },
    edit.link,
    "separator",
    ...edit.moves,
    ...edit.clipboard,
  ];
  const linking = isLinking && linkActions(editing, view);
  return (
    <Viewer
      view={view}
      kind={words.mindMap}
      bar={
        <>
          {props.bar}
          <ViewSwitch of={node} isMap />
        </>
      }
      banner={
        <>
          {props.findBar}
          <ConflictBanner of={node} />
        </>
      }
      opensWhole
      found={props.found}
      others={props.others}
      actions={linking || [...(mayEdit ? changes : []), "separator", text, ...props.actions]}
      mapActions={[
        ...props.mapActions,
        "separator",
        ...(mayEdit ? [edit.undo, edit.redo] : []),
        "separator",
        ...moveCommands(node),
        mayEdit && { name: words.deleteMap, run: () => deleteNote(node) },
      ]}
      keyActions={suggestions}
      buttons={linking || (mayEdit ? [edit.child, edit.sibling, text, edit.undo] : [text])}
      field={field}
      cut={editing.cut.value?.keys ?? null}
      onDrop={
        mayEdit
          ? (key, to) => editing.moveTo(view.branches.includes(key) ? view.branches : [key], to)
          : undefined
      }
      onKey={(event) => mayEdit && !isLinking && typeOver(editing, view, event)}
      onTopicClick={isLinking ? (key) => editing.endLink(key) : props.onTopicClick}
      onDoubleClick={mayEdit ? edit.rename.run : text.run}
      panel={
        <TopicPanel
          view={view}
          isDraft={Boolean(draft?.position)}
          textOf={textOf}
          onUnlink={mayEdit ? (link) => editing.unlink(link) : undefined}
        />
      }
    >
      {props.children}
      {isLinking ? (
        <p class="mind-map-remark" role="status">
          {words.chooseLinkEnd}
        </p>
      ) : (
        <Suggestions items={suggestions} />
      )}
      {isFinding && (
        <Dialog title={words.attachTo(topicName(selected))} onClose={() => setFinding(false)}>
          <Finder
            space={space}
            name={words.findNote}
            canChoose={({ key }) => !tree.topics.has(key)}
            onChoose={(found) => {
              setFinding(false);
              return attach(found);
            }}
          />
        </Dialog>
      )}
    </Viewer>
  );
}

/** What was typed is saved if its field goes by another device's edit. */
function useField(editing: Editing, { selected }: View): FieldProps | null {
  const draft = editing.draft.value;
  const hasField = draft?.key === selected.key;
  useLayoutEffect(() => {
    if (draft !== null && !hasField) {
      editing.end(draft.id, "left");
    }
  }, [draft, hasField]);
  if (draft === null || !hasField) {
    return null;
  }
  return {
    id: draft.id,
    text: draft.text,
    isSelected: draft.text === draft.original,
    onInput: (text, isLineBreak) => editing.type(text, isLineBreak),
    onEnd: (how) => {
      editing.end(draft.id, how);
      if (how !== "left" && editing.draft.peek() === null) {
        focusTree();
      }
    },
  };
}
