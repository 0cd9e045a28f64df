// The screen that shows a thought as a mind map of its `child` edges, and edits it.

import { useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { send } from "../api/client.ts";
import type { ScreenProps } from "../screens.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { download } from "../shell/download.ts";
import { Finder } from "../shell/finder.tsx";
import { nameOf } from "../shell/reading.ts";
import { addressTo } from "../shell/route.ts";
import { canEdit } from "../spaces/current.ts";
import type { ActionEntry } from "./actions.ts";
import { editActions, typeOver, useClipboard } from "./edit_actions.ts";
import { Editing } from "./editing.ts";
import type { FieldProps } from "./field.tsx";
import { StoredMap } from "./stored_map.ts";
import { Suggestions, useSuggestions } from "./suggestions.tsx";
import { words } from "./texts.ts";
import { nodeActions, TopicPanel } from "./topic_panel.tsx";
import type { Tree } from "./tree.ts";
import { useView } from "./view.ts";
import { fileName } from "./view_actions.ts";
import { focusTree, NotLoaded, useFonts, Viewer } from "./viewer.tsx";

const EXPORTS = [
  { format: "opml", name: "OPML", extension: "opml" },
  { format: "markdown", name: "Markdown", extension: "md" },
] as const;

export function MindMap({ names: [key = ""] }: ScreenProps) {
  const editing = useMemo(() => new Editing(new StoredMap(key)), [key]);
  useLayoutEffect(() => editing.map.follow(), [editing]);
  const hasFonts = useFonts();
  const [tree, problem] = [editing.tree.value, editing.map.problem.value];
  return tree === null || !hasFonts || problem?.status === 404 ? (
    <NotLoaded problem={problem} />
  ) : (
    <Editor key={key} editing={editing} tree={tree} />
  );
}

function Editor({ editing, tree }: { editing: Editing; tree: Tree }) {
  const view = useView(`mind-map ${tree.root}`, tree);
  const { selected } = view;
  const mayEdit = canEdit.value;
  const [isFinding, setFinding] = useState(false);
  const draft = editing.draft.value;
  const { parent, is_truncated } = editing.map.document.value ?? {};
  editing.select = view.select;
  useClipboard(editing, selected.key);
  const attach = (node: { key: string; label: string }) => editing.attach(node, selected.key);
  const suggestions = useSuggestions(tree, draft === null && mayEdit ? selected.key : null, attach);

  // What was typed is saved if its field goes: with the screen, or by another device's edit.
  const hasField = draft?.key === selected.key;
  useEffect(() => () => editing.end(editing.draft.peek()?.id ?? 0, "left"), []);
  useLayoutEffect(() => {
    if (draft !== null && !hasField) {
      editing.end(draft.id, "left");
    }
  }, [draft, hasField]);
  const field: FieldProps | null =
    draft && hasField
      ? {
          id: draft.id,
          text: draft.text,
          isSelected: draft.text === draft.original,
          onInput: (text) => editing.type(text),
          onEnd: (how) => {
            editing.end(draft.id, how);
            if (how !== "left" && editing.draft.peek() === null) {
              focusTree();
            }
          },
        }
      : null;

  const edit = editActions(editing, view);
  const node = nodeActions(view);
  const exports = EXPORTS.map(({ format, name, extension }) => ({
    name: words.exportAs(name),
    run: async () => {
      await editing.map.stored();
      const given = { path: { key: tree.root }, query: { format } };
      const response = await send("GET /v1/mind-maps/{key}/export", given);
      download(await response.blob(), fileName(tree, extension));
    },
  }));
  const changes: ActionEntry[] = [
    ...[edit.child, edit.sibling, edit.before, edit.rename, edit.delete],
    { name: words.attachOther, keys: ["Alt+A"], run: () => setFinding(true) },
    "separator",
    ...edit.moves,
    ...edit.clipboard,
  ];
  return (
    <Viewer
      view={view}
      kind={words.mindMap}
      bar={
        parent && (
          <a href={addressTo("mind-map", parent.key)} dir="auto">
            {words.partOf(nameOf(parent))}
          </a>
        )
      }
      actions={[
        ...(mayEdit ? changes : []),
        "separator",
        ...[node.text, node.note, selected.key !== tree.root && node.map],
      ]}
      mapActions={[
        ...(abilities.canAdminister ? exports : []),
        "separator",
        ...(mayEdit ? [edit.undo, edit.redo] : []),
      ]}
      keyActions={suggestions}
      buttons={mayEdit ? [edit.child, edit.sibling, node.text, edit.undo] : [node.text]}
      field={field}
      cut={editing.cut.value?.key ?? null}
      onDrop={mayEdit ? (key, to) => editing.moveTo(key, to) : undefined}
      onKey={(event) => mayEdit && typeOver(editing, view, event)}
      onDoubleClick={mayEdit ? edit.rename.run : node.text.run}
      panel={<TopicPanel view={view} isDraft={Boolean(draft?.position)} />}
    >
      {is_truncated && <p class="mind-map-remark">{words.truncated(tree.topics.size)}</p>}
      <Suggestions items={suggestions} />
      {isFinding && (
        <Dialog title={words.attachTo(nameOf(selected))} onClose={() => setFinding(false)}>
          <Finder
            name={words.findNote}
            canChoose={({ key }) => !tree.topics.has(key)}
            onChoose={(found) => {
              setFinding(false);
              attach(found);
            }}
          />
        </Dialog>
      )}
    </Viewer>
  );
}
