// The text of a thought. It is there to read at once, and to write when the editor is loaded.

import { useContext, useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { Problem } from "../api/client.ts";
import { atEvents } from "../api/events.ts";
import { busyUntil } from "../api/idle.ts";
import { type VaultNode, type NodeRef, located, isSameNode } from "../api/space.ts";
import { useAnswer, useSecondTry } from "../api/use_answer.ts";
import { PartNotLoaded } from "../shell/loading.ts";
import { InPane, visits, shows } from "../shell/panes.ts";
import { ErrorLine } from "../shell/pieces.tsx";
import { fileNameOf, readable } from "../shell/reading.ts";
import { isWritingAhead, takeWrittenAhead, takesTyping } from "../shell/written_ahead.ts";
import { canEdit } from "../api/spaces.ts";
import { texts } from "../texts/texts.ts";
import { type FileOfNode, fileOf, viewerFor } from "./file.ts";
import { isDendron } from "./dendron.ts";
import type { OpenEditor } from "./editor.ts";
import { loadEditor } from "./loading.ts";
import { Properties } from "./properties.tsx";
import { TouchBar } from "./touch_bar.tsx";

const WAITING_MS = 600;

// It is fetched while the daemon is still asked for the thought. `useEditor` tells if this fails.
const loadingEditor = loadEditor();
loadingEditor.catch(() => undefined);

interface TextProps {
  node: VaultNode;
  /** Gets the editor when it is there, and null when it has gone. */
  onEditor?: (editor: OpenEditor | null) => void;
}

export function Text({ node, onEditor }: TextProps) {
  const host = useRef<HTMLDivElement>(null);
  const { editor, problem, retry } = useEditor(host, { ...node, label: fileNameOf(node) ?? node.label });
  const viewed = viewerFor(node) && fileOf(node);
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), WAITING_MS);
    return () => clearTimeout(timer);
  }, []);
  useLayoutEffect(() => {
    onEditor?.(editor);
    return () => onEditor?.(null);
  }, [editor]);
  const pane = useContext(InPane);
  const visit = visits[pane].value;
  useLayoutEffect(() => {
    const [, , at = ""] = visit?.place ?? [];
    if (editor === null || visit === null || !shows(visit, node)) {
      return undefined;
    }
    if (!editor.returnTo(visit) && at !== "" && !(viewed && at.startsWith("#"))) {
      editor.show(at);
    }
    if (takesTyping(visit) && isWritingAhead()) {
      const letters = at === "!" ? takeWrittenAhead() : takeWrittenAhead().trimStart(); // a second Enter was for the search
      if (at !== "!" && (node.type === "file" || !canEdit(node.space))) {
        host.current?.closest(".sheet")?.querySelector("h1")?.focus({ preventScroll: true });
      } else {
        editor.takeFocus();
        void (letters !== "" && editor.type(letters));
      }
    }
    return editor.keepPosition(visit, pane);
  }, [editor, visit]);
  return (
    <>
      <Properties node={node} />
      {viewed && <Viewer node={node} file={viewed} />}
      <div class="thought-text" dir="auto">
        <div ref={host} hidden={editor === null || (fileOf(node) !== null && !node.body)} />
        {editor === null && isLate && <Waiting of={node} />}
        <ErrorLine problem={problem} onRetry={retry} />
      </div>
      {editor && host.current && canEdit(node.space) && !fileOf(node) && <TouchBar editor={editor} host={host.current} canComment={node.space !== null} />}
    </>
  );
}

/** A PDF or a canvas on its own page. */
function Viewer({ node, file }: { node: VaultNode; file: FileOfNode }) {
  const host = useRef<HTMLDivElement>(null);
  const [, , at = ""] = visits[useContext(InPane)].value?.place ?? [];
  useEffect(() => {
    const leaving = new AbortController();
    loadingEditor.then(
      ({ openViewer }) => host.current && busyUntil(openViewer(host.current, node, file, at, leaving.signal), leaving.signal),
      () => undefined, // `useEditor` tells of it
    );
    return () => leaving.abort();
  }, [node.key, file.hash, at]);
  return <div ref={host} class="file-viewer" />;
}

/** The editor is there at once, as a rule. Only if not, the text is shown as it was written. */
function Waiting({ of }: { of: NodeRef }) {
  return <div>{readable(useAnswer("GET /v1/nodes/{key}/body", located(of)).value ?? "")}</div>;
}

/** Opens the text of a node for writing, and again if the daemon holds another one than the editor. */
function useEditor(host: { current: HTMLDivElement | null }, { space, key, label, type, metadata }: VaultNode) {
  const [editor, setEditor] = useState<OpenEditor | null>(null);
  const [problem, setProblem] = useState<Problem | null>(null);
  const [count, setCount] = useState(0);
  const isReadOnly = fileOf({ space, type, metadata }) !== null; // a text would reach no file
  const title = useRef(label);
  title.current = label;
  const retry = () => setCount((before) => before + 1);
  // An ordinary effect would wait for the next picture.
  useLayoutEffect(() => {
    const leaving = new AbortController();
    const { signal } = leaving;
    const open = async () => {
      const { openEditor, ENDS } = await loadingEditor;
      const onEnd = (code: number) => (code === ENDS.deleted ? setProblem(new Problem(texts.thought.gone, 404)) : retry());
      const opening = { space, key, title: () => title.current, isDendron: isDendron({ metadata }), isReadOnly, signal, onEnd };
      setEditor(await openEditor(host.current as HTMLDivElement, opening));
    };
    setProblem(null);
    busyUntil(open(), signal).catch((error: unknown) => {
      if (error instanceof Problem) {
        setProblem(error);
      } else if (!signal.aborted) {
        setProblem(new PartNotLoaded(error));
        throw error;
      }
    });
    return () => {
      leaving.abort();
      setEditor(null);
    };
  }, [key, count, canEdit(space)]);
  // The editor holds what was deleted from the text, to undo that.
  useEffect(() => atEvents((event) => isSameNode({ space, key }, event) && event.type.endsWith(".erased") && retry()), [key]);
  useSecondTry(problem, retry);
  return { editor: problem === null ? editor : null, problem, retry };
}
