// A table as it is read. A click on a cell puts the caret there; `edited_table.ts` then draws the table.

import { type EditorState, type Line, StateEffect, StateField, Text } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import type { SyntaxNode, Tree } from "@lezer/common";
import { element, withAttributes } from "../../viewers/elements.ts";
import { directionOf } from "../direction.ts";
import { parser } from "../markdown_language.ts";
import type { Span } from "../places.ts";
import { words } from "../texts.ts";
import { parseRow, wordsSpan } from "../writing/table_rows.ts";
import { calloutOf, frameClasses } from "./callouts.ts";
import { styleOf, widgetOf } from "./inline.ts";
import { note, takeFocus } from "./state.ts";
import { AbortableWidget, writeAt } from "./widgets.ts";

export const MOST_ROWS = 1000; // a longer table stays Markdown, of which only what is in view is drawn
const ROW_HEIGHT = 38;
/** A table may begin in the first line of a list item. */
const MARGIN = /^(?:[\s>]|(?:[-*+]|\d+[.)]) (?= *\|))*/;

/** Returns the cells of a row without their blanks, also empty ones. */
export function cellsOf(row: string): Span[] {
  const parsed = parseRow(row);
  return parsed.cells.map((_, column) => wordsSpan(parsed, column));
}

export const setTableMenu = StateEffect.define<boolean>();

/** While its menu has the focus, a table stays editable. */
export const hasTableMenu = StateField.define({
  create: () => false,
  update: (has, { effects }) => effects.findLast((each) => each.is(setTableMenu))?.value ?? has,
});

/** Returns the class that aligns each column, from the rule below the head. */
export function sidesOf(rule: string): string[] {
  return cellsOf(rule).map(({ from, to }) => (rule[to - 1] !== ":" ? "" : rule[from] === ":" ? "center" : "end"));
}

/** Returns the classes with which a table continues the frame of the outermost quote around it. */
export function frameAround(table: SyntaxNode, { doc }: EditorState): string {
  let quote: SyntaxNode | null = null;
  for (let outer = table.parent; outer !== null; outer = outer.parent) {
    quote = outer.name === "Blockquote" ? outer : quote;
  }
  const callout = quote && calloutOf(doc.sliceString(quote.from, doc.lineAt(quote.from).to));
  return quote ? frameClasses([{ callout, opens: false, closes: quote.to <= table.to }]) : "";
}

export function tableNodeAt(tree: Tree, line: Line): SyntaxNode | null {
  let node: SyntaxNode | null = tree.resolve(line.from + line.text.trimEnd().length, -1);
  while (node !== null && node.name !== "Table") {
    node = node.parent;
  }
  return node;
}

/** Puts the caret into a clicked cell, and keeps the cell in place: the editor only estimates the height of rows out of view. */
function editCell(view: EditorView, event: MouseEvent, cell: HTMLElement, anchor: number): void {
  const top = [...(cell.firstElementChild?.getClientRects() ?? [])].at(-1)?.top ?? event.clientY;
  const scroller = event.composedPath().find((each): each is Element => each instanceof Element && each.matches(".sheet-content"));
  const yMargin = top - (scroller?.getBoundingClientRect().top ?? 0);
  const isScrolled = scroller !== undefined && (cell.closest("table")?.getBoundingClientRect().top ?? 0) < 0;
  writeAt(view, event, anchor);
  if (event.defaultPrevented && view.hasFocus) {
    takeFocus(view, false);
    view.dispatch({ effects: EditorView.scrollIntoView(anchor, isScrolled ? { y: "start", yMargin } : {}) });
  }
}

/** A long name or path may wrap at its signs, so that it does not push other columns out of sight. */
function breakable(text: string): (Node | string)[] {
  return text.split(/(?<=\S{5}[./_+])(?=\p{L})/u).flatMap((part, index) => (index === 0 ? [part] : [element("wbr"), part]));
}

export class Table extends AbortableWidget {
  constructor(
    /** Its whole lines. */
    private readonly written: string,
    /** What is marked in them. */
    private readonly found: Span | null,
    /** The classes of the quote or callout around it. */
    private readonly around = "",
  ) {
    super();
  }

  override eq({ written, found, around }: Table): boolean {
    return written === this.written && around === this.around && found?.from === this.found?.from && found?.to === this.found?.to;
  }

  override get estimatedHeight(): number {
    return ROW_HEIGHT * (this.written.split("\n").length - 1);
  }

  draw(view: EditorView, signal: AbortSignal): HTMLElement {
    const lines = this.written.split("\n");
    const [, rule = ""] = lines;
    const sides = sidesOf(rule);
    const dir = directionOf(this.written) ?? "ltr";
    const frame = withAttributes(element("div", `table ${this.around}`.trim()), { dir, tabindex: "0", role: "group", "aria-label": words.table });
    let next = 0;
    const [head = "", , ...body] = lines.map((line, number) => {
      const start = next;
      next += line.length + 1;
      const row = parseRow(line, number === 0 ? MARGIN.exec(line)?.[0].length : undefined);
      const cells = row.cells.map((_, column) => wordsSpan(row, column));
      const made = sides.map((side, column) => {
        const { from, to } = cells[column] ?? { from: line.length, to: line.length };
        const cell = element(number === 0 && from < to ? "th" : "td", side);
        cell.append(element("bdi", "", ...this.#content(line.slice(from, to), start + from, view, signal)));
        cell.onmousedown = (event) => editCell(view, event, cell, view.posAtDOM(frame) + start + to);
        return cell;
      });
      return element("tr", "", ...made);
    });
    frame.append(element("table", "", element("thead", "", head), element("tbody", "", ...body)));
    if (this.found !== null) {
      // The editor scrolls only to the table, which may be higher than the window.
      requestAnimationFrame(() => setTimeout(() => frame.querySelector(".found")?.scrollIntoView({ block: "center" })));
    }
    return frame;
  }

  /** Returns what is read in a cell, which begins at `start`. */
  #content(written: string, start: number, view: EditorView, signal: AbortSignal): (Node | string)[] {
    const doc = Text.of([`| ${written}`]); // after the bar, nothing begins a list or a heading
    const within = (at: number, from: number, to: number) => Math.min(Math.max(at - start + 2, from), to);
    const plain = (from: number, to: number) => {
      const [first, last] = [within(this.found?.from ?? 0, from, to), within(this.found?.to ?? 0, from, to)];
      const read = (a: number, b: number) => breakable(doc.sliceString(a, b).replaceAll("\\|", "|"));
      return first < last ? [...read(from, first), element("mark", "found", ...read(first, last)), ...read(last, to)] : read(from, to);
    };
    const shown = (node: SyntaxNode): (Node | string)[] => {
      const widget = widgetOf(node, doc);
      if (widget !== null) {
        const made = widget.toDOM(view);
        made.onmousedown = null; // the cell takes the click
        signal.addEventListener("abort", () => widget.destroy(made));
        return [made];
      }
      const style = styleOf(node, doc, view.state.facet(note).isDendron);
      return style ? [withAttributes(element(style.tagName, style.class, ...parts(node, style)), style.attributes ?? {})] : parts(node, node);
    };
    const parts = (node: SyntaxNode, { from, to }: Span): (Node | string)[] => {
      const all = [];
      let at = from;
      for (let child = node.firstChild; child !== null; child = child.nextSibling) {
        if (child.from >= at && child.to <= to) {
          all.push(...plain(at, child.from), ...shown(child));
          at = child.to;
        }
      }
      return [...all, ...plain(at, to)];
    };
    const { topNode } = parser.parse(doc.toString());
    return parts(topNode.firstChild ?? topNode, { from: 2, to: doc.length });
  }
}
