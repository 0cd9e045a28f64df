// Markdown as it is read: marks such as `**` are hidden until somebody writes at them.

import { syntaxTree } from "@codemirror/language";
import type { EditorState, Line, Range } from "@codemirror/state";
import { Decoration, type DecorationSet, type EditorView, ViewPlugin, type WidgetType } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";
import { DIRECTION_REACH, type Direction, directionOf } from "../direction.ts";
import type { Span } from "../places.ts";
import { listsSavedPosts } from "../saved_posts.ts";
import { isReplaced } from "./blocks.ts";
import { type Frame, calloutOf, frameClasses } from "./callouts.ts";
import { editedTableAt } from "./edited_table.ts";
import { FoldButton, isFolded } from "./folding.ts";
import { styleOf, widgetOf } from "./inline.ts";
import { isActive, isWritten, note } from "./state.ts";
import { Sign, TaskBox } from "./widgets.ts";

const LEFT_TO_RIGHT = /^(?:CodeBlock|FencedCode|FormulaBlock|HTMLBlock)$/;
const HAS_SIDE = /^(?:Blockquote|BulletList|OrderedList|ListItem|Table)$/;
const QUOTED = /^(?:[ \t]*> ?)*/;
const LINE_CLASSES: Record<string, string> = {
  Table: "source table-source",
  FormulaBlock: "source",
  HTMLBlock: "source",
  CodeBlock: "code",
  FencedCode: "code",
  FootnoteText: "small",
  LinkReference: "small quiet",
  CommentBlock: "quiet",
};

const HIDDEN = Decoration.replace({});
const MARKS = Decoration.mark({ class: "marks" });
const LANGUAGE = Decoration.mark({ class: "language" });
const DONE = Decoration.mark({ class: "done" });
const HANGING = Decoration.mark({ class: "hanging", inclusiveStart: true });

export const lines = ViewPlugin.define(
  (view) => ({
    shown: decorationsOf(view),
    update({ docChanged, selectionSet, viewportChanged, startState, state }) {
      const isSame = syntaxTree(startState) === syntaxTree(state) && isActive(startState) === isActive(state);
      if (docChanged || selectionSet || viewportChanged || !isSame) {
        this.shown = decorationsOf(view);
      }
    },
  }),
  { decorations: ({ shown }): DecorationSet => shown },
);

function decorationsOf({ state, visibleRanges }: EditorView): DecorationSet {
  return Decoration.set(visibleRanges.flatMap((seen) => new Painter(state, seen).paint()), true);
}

/** Collects the decorations of a stretch that is in view. */
class Painter {
  readonly #ranges: Range<Decoration>[] = [];
  /** How deep in lists each line is, by its start. */
  readonly #depths = new Map<number, number>();
  /** The starts of the lines of code. */
  readonly #code = new Set<number>();
  /** The starts of the lines of quotes. */
  readonly #quoted = new Set<number>();
  /** The quotes around each line, the outermost first, by its start. */
  readonly #frames = new Map<number, Frame[]>();
  /** The direction that its block gives to a line, by its start. */
  readonly #directions = new Map<number, Direction>();

  constructor(
    private readonly state: EditorState,
    private readonly seen: Span,
  ) {}

  paint(): Range<Decoration>[] {
    syntaxTree(this.state).iterate({
      ...this.seen,
      enter: ({ node, type }) => (type.is("Block") || type.name === "Task" ? this.#block(node) : this.#inline(node)),
    });
    for (const line of this.#linesOf(this.seen)) {
      if (editedTableAt(this.state, line.from)) {
        continue;
      }
      if (/^(?:> ?)*\r?$/.test(line.text) && !isWritten(this.state, line)) {
        this.#line(line, "gap");
      }
      this.#indent(line);
      const frames = this.#frames.get(line.from);
      if (frames !== undefined) {
        const attributes = { style: `--quotes: ${frames.length}` };
        this.#ranges.push(Decoration.line({ class: frameClasses(frames), attributes }).range(line.from));
      }
      const dir = this.#directions.get(line.from) ?? directionOf(line.text);
      if (dir !== null) {
        this.#ranges.push(Decoration.line({ attributes: { dir } }).range(line.from));
      }
    }
    return this.#ranges;
  }

  #block(node: SyntaxNode): boolean {
    const { name } = node;
    if (name in LINE_CLASSES && isReplaced(this.state, node)) {
      return false;
    }
    if (name === "Table" && editedTableAt(this.state, node.from)) {
      return true;
    }
    if (name === "CommentBlock" && !isWritten(this.state, node) && listsSavedPosts(this.state.sliceDoc(node.from, node.to))) {
      return !this.#replace(node);
    }
    this.#direct(node);
    const level = /Heading(\d)$/.exec(name)?.[1];
    const className = level === undefined ? LINE_CLASSES[name] : `heading h${level}`;
    if (className !== undefined) {
      for (const line of this.#linesOf(node)) {
        this.#line(line, `${className}${line.from <= node.from ? " first" : ""}${line.to >= node.to ? " last" : ""}`);
        if (className === "code") {
          this.#code.add(line.from);
        }
      }
    } else if (name === "Blockquote") {
      this.#quote(node);
    } else if (name === "ListItem") {
      this.#linesOf(node).forEach(({ from }) => this.#depths.set(from, (this.#depths.get(from) ?? 0) + 1));
    } else if (name === "HorizontalRule" && !isWritten(this.state, node)) {
      this.#replace(node, new Sign("span", "rule"));
    }
    return true;
  }

  #quote(node: SyntaxNode): void {
    const first = this.state.doc.lineAt(node.from);
    const callout = calloutOf(first.text.slice(node.from - first.from));
    const isShut = callout !== null && isFolded(this.state, node, callout);
    for (const line of this.#linesOf(node)) {
      const frame = { callout, opens: line.from === first.from, closes: line.to >= node.to || isShut };
      this.#frames.set(line.from, [...(this.#frames.get(line.from) ?? []), frame]);
    }
    if (callout !== null && first.to >= this.seen.from && !isWritten(this.state, first)) {
      const name = callout.hasTitle ? undefined : new Sign("span", "callout-kind", callout.kind);
      const sign = callout.fold ? new FoldButton(callout, isShut) : name;
      this.#replace({ from: node.from + callout.from, to: node.from + callout.to }, sign);
    }
  }

  /** Code runs from the left. All lines of a quote or a list item have its bar or its margin on one side. */
  #direct(node: SyntaxNode): void {
    const start = () => this.state.sliceDoc(node.from, Math.min(node.to, node.from + DIRECTION_REACH));
    const direction = LEFT_TO_RIGHT.test(node.name) ? "ltr" : HAS_SIDE.test(node.name) ? directionOf(start()) : null;
    for (const { from } of direction === null ? [] : this.#linesOf(node)) {
      if (!this.#quoted.has(from)) {
        this.#directions.set(from, direction as Direction);
      }
      if (node.name === "Blockquote") {
        this.#quoted.add(from);
      }
    }
  }

  #inline(node: SyntaxNode): boolean {
    const { state } = this;
    const widget = widgetOf(node, state.doc);
    const isOpen = isWritten(state, node);
    if (widget !== null && !isOpen && (this.#replace(node, widget) || isReplaced(state, node))) {
      return false;
    }
    const style = styleOf(node, state.doc, state.facet(note).isDendron);
    if (style === null) {
      this.#lineMark(node);
      return true;
    }
    const { from, to, attributes: { role, tabindex, ...quiet } = {}, ...look } = style;
    const attributes = isOpen ? quiet : (style.attributes ?? {});
    this.#mark({ from, to }, Decoration.mark({ ...look, attributes }));
    for (const marks of [{ from: node.from, to: from }, { from: to, to: node.to }]) {
      if (isOpen || !this.#replace(marks)) {
        this.#mark(marks, MARKS);
      }
    }
    return true;
  }

  /** Marks that concern their whole line are shown while somebody writes in this line. */
  #lineMark(node: SyntaxNode): void {
    const { name, from, to } = node;
    if (editedTableAt(this.state, from)) {
      return;
    }
    const line = this.state.doc.lineAt(from);
    const isFence = (name === "CodeMark" || name === "CodeInfo") && node.parent?.name === "FencedCode";
    if (name === "ListMark") {
      this.#entry(node, line);
    } else if (name === "HardBreak" && line.text[from - line.from] === "\\" && !isWritten(this.state, line)) {
      this.#replace({ from, to: from + 1 });
    } else if (name === "TableDelimiter" || name === "CodeInfo") {
      this.#mark(node, name === "CodeInfo" && !isWritten(this.state, line) ? LANGUAGE : MARKS);
    } else if (isFence || name === "HeaderMark" || name === "QuoteMark") {
      const blank = Number(!isFence && line.text[to - line.from] === " ");
      isWritten(this.state, line) ? this.#mark(node, MARKS) : this.#replace({ from, to: to + blank });
      const isAlone = isFence || node.parent?.name.startsWith("Setext");
      if (isAlone && !isWritten(this.state, line)) {
        this.#line(line, "fence");
      }
    }
  }

  #entry(mark: SyntaxNode, line: Line): void {
    const box = mark.nextSibling?.name === "Task" ? mark.nextSibling.firstChild : null;
    const isBullet = mark.to - mark.from === 1;
    if (box !== null && box.to <= line.to) {
      const tick = line.text[box.from + 1 - line.from];
      const span = { from: isBullet ? mark.from : box.from, to: box.to };
      if (!isWritten(this.state, span)) {
        this.#replace(span, new TaskBox(tick !== " ", line.text.slice(box.to - line.from).trim()));
      }
      if (tick === "x" || tick === "X") {
        this.#mark({ from: box.to + 1, to: line.to }, DONE);
      }
    } else if (isBullet && !isWritten(this.state, mark)) {
      this.#replace(mark, new Sign("span", "bullet", "•"));
    }
  }

  /** What begins a line of a list hangs in the margin, so that the words stand below each other. */
  #indent(line: Line): void {
    const depth = this.#depths.get(line.from);
    if (depth !== undefined) {
      const quoted = QUOTED.exec(line.text)?.[0].length ?? 0;
      const isCode = this.#code.has(line.from);
      const hanging = isCode ? 0 : (/^[ \t]*(?:(?:[-*+](?: \[[^[\]]\])?|\d+[.)])(?:[ \t]|$))?/.exec(line.text.slice(quoted))?.[0].length ?? 0);
      const attributes = { style: `--depth: ${depth}` };
      this.#ranges.push(Decoration.line({ class: hanging > 0 ? "entry hangs" : "entry", attributes }).range(line.from));
      this.#mark({ from: line.from + quoted, to: line.from + quoted + hanging }, HANGING);
    }
  }

  #linesOf({ from, to }: Span): Line[] {
    const { doc } = this.state;
    const [first, last] = [doc.lineAt(Math.max(from, this.seen.from)).number, doc.lineAt(Math.min(to, this.seen.to)).number];
    return Array.from({ length: last - first + 1 }, (_, index) => doc.line(first + index));
  }

  #line({ from }: Line, className: string): void {
    this.#ranges.push(Decoration.line({ class: className }).range(from));
  }

  #mark({ from, to }: Span, mark: Decoration): void {
    if (from < to) {
      this.#ranges.push(mark.range(from, to));
    }
  }

  /** Returns whether it could: only `blocks` may hide the end of a line. */
  #replace({ from, to }: Span, widget?: WidgetType): boolean {
    const isInOneLine = to <= this.state.doc.lineAt(from).to;
    if (isInOneLine) {
      this.#mark({ from, to }, widget ? Decoration.replace({ widget }) : HIDDEN);
    }
    return isInOneLine;
  }
}
