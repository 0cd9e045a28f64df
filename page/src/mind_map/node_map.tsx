// A mind map whose topics are nodes.

import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { send } from "../api/client.ts";
import type { MindMapDocument } from "../api/schema.ts";
import { located } from "../api/space.ts";
import { canEdit } from "../api/spaces.ts";
import { download } from "../shell/download.ts";
import { nameOf } from "../shell/reading.ts";
import { addressIn } from "../shell/route.ts";
import { Conversion } from "./conversion.tsx";
import { Editing } from "./editing.ts";
import { MapEditor, type MapProps } from "./map_editor.tsx";
import { useRememberedView } from "./remembered_folds.ts";
import { StoredMap } from "./stored_map.ts";
import { words } from "./texts.ts";
import { nodeActions } from "./topic_panel.tsx";
import type { Tree } from "./tree.ts";
import { fileName } from "./view_actions.ts";

const EXPORTS = [
  { format: "opml", name: "OPML", extension: "opml" },
  { format: "markdown", name: "Markdown", extension: "md" },
] as const;

interface NodeMapProps extends MapProps {
  first: MindMapDocument;
  onConverted: (key: string) => void;
}

export function NodeMap({ node, otherKind, first, onConverted }: NodeMapProps) {
  const map = useMemo(() => new StoredMap(node.space, node.key, first), []);
  const editing = useMemo(() => new Editing(map), []);
  useLayoutEffect(() => editing.follow(), []);
  const tree = editing.tree.value as Tree;
  const view = useRememberedView(node.space, tree);
  const [isConverting, setConverting] = useState(false);
  const { parent, is_truncated } = map.document.value;
  const ofNode = nodeActions(view);
  const exports = EXPORTS.map(({ format, name, extension }) => ({
    name: words.exportAs(name),
    run: async () => {
      await map.stored();
      const given = { ...located(node), query: { format } };
      const response = await send("GET /v1/mind-maps/{key}/export", given);
      download(await response.blob(), fileName(tree, extension));
    },
  }));
  const convert = {
    name: words.convert.command,
    run: () => map.stored().then(() => setConverting(true)),
  };
  return (
    <MapEditor
      node={node}
      editing={editing}
      view={view}
      bar={
        parent && (
          <a href={addressIn(node.space, "mind-map", parent.key)} dir="auto">
            {words.partOf(nameOf(parent))}
          </a>
        )
      }
      actions={view.selected.key === tree.root ? [] : [ofNode.note, ofNode.map]}
      mapActions={[
        ...(abilities.canAdminister ? [...exports, canEdit(node.space) && convert] : []),
        otherKind,
      ]}
    >
      {is_truncated && <p class="mind-map-remark">{words.truncated(tree.topics.size)}</p>}
      {isConverting && (
        <Conversion of={node} onDone={onConverted} onClose={() => setConverting(false)} />
      )}
    </MapEditor>
  );
}
