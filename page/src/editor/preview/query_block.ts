// Obsidian's `query` block. A click on the query shows its source.
//
// Rule: only the live view runs queries. Files, printouts and posts keep the block as code,
// because its results come from other notes.

import type { EditorView } from "@codemirror/view";
import { tellNotLoaded } from "../../shell/notice.tsx";
import { element } from "../../viewers/elements.ts";
import { adopt } from "../look.ts";
import { note } from "./state.ts";
import { AbortableWidget, writeAt } from "./widgets.ts";

export class QueryBlock extends AbortableWidget {
  constructor(private readonly query: string) {
    super();
  }

  override eq(other: QueryBlock): boolean {
    return other.query === this.query;
  }

  draw(view: EditorView, signal: AbortSignal): HTMLElement {
    const source = element("div", "query-source", this.query);
    const results = element("div");
    const shown = element("div", "query-block", source, results);
    source.onmousedown = (event) => writeAt(view, event, view.posAtDOM(shown));
    const resizing = new ResizeObserver(() => view.requestMeasure());
    resizing.observe(results);
    signal.addEventListener("abort", () => resizing.disconnect());
    shown.ariaBusy = "true";
    import("../../queries/query_results.tsx")
      .then(({ sheet, showResults }) => {
        if (!signal.aborted) {
          adopt(view.root, sheet);
          showResults(results, { query: this.query, from: view.state.facet(note) }, signal);
        }
      }, tellNotLoaded)
      .finally(() => shown.removeAttribute("aria-busy"));
    return shown;
  }
}
