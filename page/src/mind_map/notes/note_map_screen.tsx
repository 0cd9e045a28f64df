// A note as a mind map. It is a module of its own, so that other maps open without the parser.

import { useLayoutEffect, useMemo } from "preact/hooks";
import { askToMove } from "../../actions/arranging.ts";
import { canEdit } from "../../api/spaces.ts";
import { useSecondTry } from "../../api/use_answer.ts";
import { Large } from "../../editor/files.tsx";
import { Meaning } from "../../editor/meaning.tsx";
import { saveMarkdown } from "../../editor/open_note.ts";
import { attempt } from "../../shell/notice.tsx";
import { activePane } from "../../shell/panes.ts";
import { arrange } from "../../tree/texts.ts";
import { Editing } from "../editing.ts";
import { useFind } from "../find_bar.tsx";
import { MapEditor, type MapProps } from "../map_editor.tsx";
import { topicName } from "../names.ts";
import { useRememberedView } from "../remembered_folds.ts";
import { words } from "../texts.ts";
import type { Tree } from "../tree.ts";
import { NotLoaded } from "../viewer.tsx";
import { NoteMap } from "./note_map.ts";
import { textOfTopic } from "./passages.ts";
import { usePastedFiles } from "./pasted_files.ts";
import { usePresence } from "./presence.ts";
import { onTopicClick, topicActions } from "./topic_actions.ts";
import { TopicText } from "./topic_text.tsx";

export function NoteMapScreen(props: MapProps) {
  const map = useMemo(() => new NoteMap(props.node), []);
  const editing = useMemo(() => new Editing(map), []);
  useLayoutEffect(() => editing.follow(), []);
  useLayoutEffect(() => map.setNode(props.node), [props.node]);
  const [tree, problem] = [editing.tree.value, map.problem.value];
  useSecondTry(problem, () => void map.open());
  return tree === null || problem !== null ? (
    <NotLoaded problem={problem} />
  ) : (
    <Loaded {...props} map={map} editing={editing} tree={tree} />
  );
}

interface LoadedProps extends MapProps {
  map: NoteMap;
  editing: Editing;
  tree: Tree;
}

function Loaded({ node, otherKind, map, editing, tree }: LoadedProps) {
  const view = useRememberedView(node.space, tree);
  const others = usePresence(map.live, map.structure, view);
  usePastedFiles(map, view);
  const find = useFind(view, () => {
    const { text, entries } = map.structure;
    return entries.flatMap((entry) => {
      const topic = tree.topics.get(entry.key);
      const label = topic?.markup ? topicName(topic) : (topic?.label ?? "");
      return topic ? { key: entry.key, label, text: textOfTopic(text, entry) } : [];
    });
  });
  const wholeTree = async () => {
    await map.labels.loadAll(tree);
    return map.tree.peek() ?? tree;
  };
  return (
    <MapEditor
      node={node}
      editing={editing}
      view={{ ...view, wholeTree }}
      textOf={(key, onEditor) => <TopicText map={map} node={node} of={key} onEditor={onEditor} />}
      bar={find.button}
      findBar={find.bar}
      found={find.found}
      others={others}
      actions={topicActions(map, view)}
      mapActions={[
        find.action,
        { name: words.exportAs("Markdown"), run: () => saveMarkdown(node) },
        otherKind,
        canEdit(node.space) && { name: arrange.move, run: () => askToMove([node]) },
      ]}
      onTopicClick={(key, event) => void attempt(() => onTopicClick(map, view, key, event))}
    >
      {activePane.value === "main" && <Meaning />}
      {activePane.value === "main" && <Large />}
    </MapEditor>
  );
}
