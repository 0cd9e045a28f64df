// The screen that shows a note as a mind map: of its headings and lists, or of the nodes below it.

import { useLayoutEffect, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { ask, Problem } from "../api/client.ts";
import type { MindMapDocument } from "../api/schema.ts";
import type { NodeRef, SpaceId } from "../api/space.ts";
import { useNode, useReading } from "../api/use_answer.ts";
import { loadPart } from "../shell/loading.ts";
import { goInstead, type ScreenProps } from "../shell/route.ts";
import { NodeMap } from "./node_map.tsx";
import { rememberView } from "./remembered_views.ts";
import { words } from "./texts.ts";
import { NotLoaded, useFonts } from "./viewer.tsx";

type Kind = "note" | "nodes";

export function MindMap({ space, names: [key = ""] }: ScreenProps) {
  const [opening, setOpening] = useState<{ count: number; key?: string; kind?: Kind | undefined }>({
    count: 0,
  });
  const reopen = (to: string, kind?: Kind) => {
    goInstead(space, "mind-map", to);
    setOpening(({ count }) => ({ count: count + 1, key: to, kind }));
  };
  useLayoutEffect(() => rememberView({ space, key }, { isMap: true }), [key]);
  const kind = opening.key === key ? opening.kind : undefined;
  return <Opened key={`${opening.count} ${key}`} of={{ space, key }} kind={kind} reopen={reopen} />;
}

interface OpenedProps {
  of: NodeRef;
  kind: Kind | undefined;
  reopen: (key: string, kind?: Kind) => void;
}

function Opened({ of: { space, key }, kind, reopen }: OpenedProps) {
  const { value: node, problem } = useNode({ space, key });
  const loading = useReading(key, (signal) => load(space, key, kind, signal));
  const hasFonts = useFonts();
  if (node === null || loading.value === null || !hasFonts || problem?.status === 404) {
    return <NotLoaded problem={problem ?? loading.problem} />;
  }
  const { nodes, notes } = loading.value;
  const other = notes ? "nodes" : "note";
  const hasOther = notes ? (nodes?.topics.length ?? 0) > 1 : node.body;
  const otherKind = hasOther && { name: words.showKind[other], run: () => reopen(key, other) };
  return notes ? (
    <notes.NoteMapScreen node={node} otherKind={otherKind} />
  ) : (
    nodes && <NodeMap node={node} otherKind={otherKind} first={nodes} onConverted={reopen} />
  );
}

async function load(space: SpaceId, key: string, kind: Kind | undefined, signal: AbortSignal) {
  const nodes = await ask("GET /v1/mind-maps/{key}", { space, path: { key }, signal }).catch(
    (error) => {
      if (abilities.outbox && error instanceof Problem) {
        return null; // a phone has texts that its daemon cannot give now
      }
      throw error;
    },
  );
  const isNote = nodes === null || (kind ?? kindOf(nodes)) === "note";
  return {
    nodes,
    notes: isNote ? await loadPart(() => import("./notes/note_map_screen.tsx")) : null,
  };
}

/** The notes below a note with a text, such as by its property `child`, come second. */
function kindOf({ topics: [root, ...below] }: MindMapDocument): Kind {
  const hasTopics = below.some(
    ({ is_note, type }) => !is_note || type === "topic" || !root?.has_body,
  );
  return hasTopics || root?.type === "topic" ? "nodes" : "note";
}
