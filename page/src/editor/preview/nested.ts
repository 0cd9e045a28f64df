// What is shown inside of a note or in its place, only to read: other notes, PDFs and canvases.

import { EditorState, type Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import type { VaultNode } from "../../api/space.ts";
import { nameOf } from "../../shell/reading.ts";
import { canvasViewer } from "../../viewers/canvas_viewer.ts";
import { failure } from "../../viewers/elements.ts";
import { parseCanvas } from "../../viewers/json_canvas.ts";
import { pdfViewer } from "../../viewers/pdf_viewer.ts";
import { isDendron } from "../dendron.ts";
import { directionOf } from "../direction.ts";
import { contentOf, type FileOfNode, viewerFor } from "../file.ts";
import { words } from "../texts.ts";
import { note } from "./state.ts";

export interface Nesting {
  node: VaultNode;
  /** What is embedded on the way here, each as `KEY#place`; the last one is `node`. */
  within: readonly string[];
  /** How a text is shown. */
  look: Extension;
  root: ShadowRoot;
  signal: AbortSignal;
}

export function nestedText(text: string, { node, within, look, root, signal }: Nesting): Node {
  const extensions = [
    note.of({
      space: node.space,
      key: node.key,
      title: () => nameOf(node),
      within,
      isDendron: isDendron(node),
    }),
    EditorState.readOnly.of(true),
    EditorView.editable.of(false),
    EditorView.contentAttributes.of({
      "aria-label": words.embedded(nameOf(node)),
      dir: directionOf(text) ?? "ltr",
    }),
    look,
  ];
  const view = new EditorView({ doc: text, extensions, root });
  signal.addEventListener("abort", () => view.destroy());
  return view.dom;
}

/** Returns the viewer of a PDF or a canvas, or a line that says why there is none. */
export async function viewerOf(file: FileOfNode, at: string, nesting: Nesting): Promise<Node> {
  const { node, signal } = nesting;
  try {
    const content = await contentOf(file, signal);
    if (viewerFor(node) === "pdf") {
      return await pdfViewer(content, node.label, at, signal);
    }
    const canvas = parseCanvas(await content.text());
    return canvasViewer(canvas, node.label, (text) => nestedText(text, nesting), signal);
  } catch (error) {
    return failure(error);
  }
}
