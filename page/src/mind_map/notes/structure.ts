// Finds the headings and list items of a note, and the lines that belong to each.

import type { SyntaxNode } from "@lezer/common";
import { opensComment } from "../../editor/comment_callouts.ts";
import { blockParser } from "../../editor/markdown_language.ts";
import type { Span } from "../../editor/places.ts";

/** How the first line of a topic begins. */
export interface Prefix {
  /** Of a heading; 0 for a list item. */
  level: number;
  /** Indentation, and the marks of quotes. */
  margin: string;
  /** The bullet or number of an item, with the space after it. */
  marker: string;
}

/** A topic in a text. Its span has the whole lines of its branch. */
export interface Entry extends Prefix, Span {
  key: string;
  parent: Entry | null;
  children: Entry[];
  depth: number;
  /** The Markdown of its first line. */
  label: string;
  labelAt: number;
  /** Where its text begins. That is `labelAt` in an item that begins with code or a quote. */
  textAt: number;
  /** Whether it stands in a quote of its parent's text, or in its parent's first line. */
  isInText: boolean;
  /** Those in its text. */
  definitions: Definition[];
}

/** The lines that define a footnote or a reference link. */
export interface Definition extends Span {
  /** With its brackets. */
  label: string;
  margin: string;
}

export interface Structure {
  /** Its last line is always terminated. */
  text: string;
  title: string;
  root: Entry;
  /** In reading order, the root first. */
  entries: Entry[];
  /** All of them. Those at the end of the note belong to no topic, so no edit moves them. */
  definitions: Definition[];
}

const HEADING = /^(ATX|Setext)Heading(\d)$/;
const CONTAINER = /List$|^Blockquote$/;
const DEFINITION = /^(?:FootnoteText|LinkReference)$/;
const NO_LABEL = /List$|^(?:Blockquote|FencedCode|CodeBlock|FormulaBlock|Table)$/;
/** Lines that Logseq does not show. A new label must not replace them. */
export const OF_LOGSEQ = /^(?:(?:id|collapsed):: |#\+BEGIN_)/;
const TAB_WIDTH = 4;

/** The entries have no keys yet. A first heading that repeats `title` is the root. */
export function structureOf(text: string, title: string): Structure {
  const root: Entry = {
    ...{ key: "", parent: null, children: [], depth: 0, from: 0, to: 0, isInText: false },
    ...{ level: 1, margin: "", marker: "", label: "", labelAt: 0, textAt: 0, definitions: [] },
  };
  const structure = { text, title, root, entries: [root], definitions: [] };
  const top = blockParser.parse(text).topNode;
  let first = top.firstChild;
  if (first?.name === "ATXHeading1" && headOfHeading(text, first).label === title) {
    root.textAt = nextLine(text, first.from);
    first = first.nextSibling;
  }
  root.to = endOfContent(text, root.textAt, startOfLastDefinitions(text, top));
  readBlocks(structure, first, root, root.to, false);
  return structure;
}

/** Reads a block and its later siblings. Sections end with these, at `end`. */
function readBlocks(
  structure: Structure,
  first: SyntaxNode | null,
  owner: Entry,
  end: number,
  isQuoted: boolean,
): void {
  const { text, entries } = structure;
  let parent = owner;
  const add = (at: number, level: number, head: Head, to: number): Entry => {
    const from = lineStart(text, at);
    const margin = text.slice(from, at).replace(/[^\s>]/g, " ");
    const isInText = (isQuoted && parent === owner) || from < parent.textAt;
    const depth = parent.depth + 1;
    const entry = {
      key: "",
      parent,
      children: [],
      depth,
      level,
      margin,
      from,
      to,
      isInText,
      definitions: [],
      ...head,
    };
    parent.children.push(entry);
    entries.push(entry);
    return entry;
  };
  for (let node = first; node !== null; node = node.nextSibling) {
    const level = Number(HEADING.exec(node.name)?.[2] ?? 0);
    if (level > 0) {
      for (; parent !== owner && parent.level >= level; parent = parent.parent as Entry) {
        parent.to = endOfContent(text, parent.textAt, lineStart(text, node.from));
      }
      parent = add(node.from, level, headOfHeading(text, node), end);
    } else if (node.name === "ListItem") {
      const mark = node.firstChild as SyntaxNode;
      const head = headOfItem(text, mark);
      const item = add(mark.from, 0, head, endOfNode(text, node));
      const inner = mark.nextSibling;
      const isLabel = inner !== null && inner.from < head.textAt;
      readBlocks(structure, isLabel ? inner.nextSibling : inner, item, item.to, false);
    } else if (CONTAINER.test(node.name) && !isComment(text, node)) {
      const isInQuote = node.name === "Blockquote" || (isQuoted && parent === owner);
      readBlocks(structure, node.firstChild, parent, endOfNode(text, node), isInQuote);
    } else if (DEFINITION.test(node.name)) {
      const definition = definitionAt(text, node);
      structure.definitions.push(definition);
      if (definition.from < end) {
        parent.definitions.push(definition);
      }
    }
  }
}

/** Replies are no topics, so that a saved picture of the map has none. */
function isComment(text: string, { name, from }: SyntaxNode): boolean {
  return name === "Blockquote" && opensComment(text.slice(from, nextLine(text, from)));
}

function definitionAt(text: string, node: SyntaxNode): Definition {
  const from = lineStart(text, node.from);
  let to = endOfNode(text, node);
  // The parser takes only the first line of a footnote for its text.
  let next = node.name === "FootnoteText" ? node.nextSibling : null;
  const goesOn = ({ name, from }: SyntaxNode) =>
    name === "CodeBlock" || (name === "Paragraph" && lineStart(text, from) === to);
  for (; next !== null && goesOn(next); next = next.nextSibling) {
    to = endOfNode(text, next);
  }
  const label = text.slice(node.from, text.indexOf("]:", node.from) + 1);
  return { from, to, label, margin: text.slice(from, node.from).replace(/[^\s>]/g, " ") };
}

/** Returns where the definitions begin with which a note ends; without any, its end. */
function startOfLastDefinitions(text: string, top: SyntaxNode): number {
  let start = text.length;
  for (let node = top.lastChild; node !== null; node = node.prevSibling) {
    if (DEFINITION.test(node.name)) {
      const { from, to } = definitionAt(text, node);
      if (!isBlank(text.slice(to, start))) {
        break;
      }
      start = from;
    }
  }
  return start;
}

type Head = Pick<Entry, "marker" | "label" | "labelAt" | "textAt">;

function headOfHeading(text: string, node: SyntaxNode): Head {
  const [first, second] = node.getChildren("HeaderMark") as [SyntaxNode, SyntaxNode?];
  const [from, to] = node.name.startsWith("ATX")
    ? [first.to, second?.from ?? node.to]
    : [node.from, lineStart(text, first.from)];
  return { marker: "", ...labelIn(text, from, to), textAt: nextLine(text, first.from) };
}

/** An item that is a heading, as Logseq writes them, is one topic. */
function headOfItem(text: string, mark: SyntaxNode): Head {
  const end = nextLine(text, mark.from);
  const first = mark.nextSibling && mark.nextSibling.from < end ? mark.nextSibling : null;
  const { label, labelAt } = labelIn(text, mark.to, end);
  const isSpaced = first !== null && first.name !== "CodeBlock";
  const marker = isSpaced ? text.slice(mark.from, labelAt) : `${text.slice(mark.from, mark.to)} `;
  if (first?.name.startsWith("ATX")) {
    return { ...headOfHeading(text, first), marker };
  }
  return first !== null && (NO_LABEL.test(first.name) || OF_LOGSEQ.test(label))
    ? { marker, label: "", labelAt: first.from, textAt: first.from }
    : { marker, label, labelAt, textAt: end };
}

function labelIn(text: string, from: number, to: number) {
  const written = text.slice(from, to);
  const rest = written.replace(/^[ \t]+/, "");
  return { label: rest.trimEnd(), labelAt: from + written.length - rest.length };
}

function endOfNode(text: string, { from, to }: Span): number {
  return endOfContent(text, nextLine(text, from), nextLine(text, to - 1));
}

export function lineStart(text: string, at: number): number {
  return at === 0 ? 0 : text.lastIndexOf("\n", at - 1) + 1;
}

export function nextLine(text: string, at: number): number {
  return text.indexOf("\n", at) + 1 || text.length;
}

/** Also a line that has only the marks of quotes. */
export function isBlank(line: string): boolean {
  return /^[ \t\r\n>]*$/.test(line);
}

/** Returns where the blank lines before `to` begin, but not before `from`. */
export function endOfContent(text: string, from: number, to: number): number {
  let end = to;
  while (end > from && isBlank(text.slice(lineStart(text, end - 1), end))) {
    end = lineStart(text, end - 1);
  }
  return end;
}

/** Returns where the blank lines after `from` end, but not after `to`. */
export function startOfContent(text: string, from: number, to: number): number {
  let start = from;
  while (start < to && isBlank(text.slice(start, nextLine(text, start)))) {
    start = nextLine(text, start);
  }
  return start;
}

/** Returns the lines of a topic's text: before its children, between them, and after them. */
export function passagesOf(text: string, { textAt, children, to }: Entry): Span[] {
  const starts = [textAt, ...children.map((child) => child.to)];
  return starts.flatMap((start, index) => {
    const end = children[index]?.from ?? to;
    const from = startOfContent(text, start, end);
    return from < end ? { from, to: endOfContent(text, from, end) } : [];
  });
}

/** Returns a part of a text without some spans, which must be in order. */
export function textWithout(text: string, part: Span, spans: readonly Span[]): string {
  const inside = spans.filter(({ from }) => part.from <= from && from < part.to);
  const starts = [part.from, ...inside.map(({ to }) => to)];
  return starts.map((from, index) => text.slice(from, inside[index]?.from ?? part.to)).join("");
}

export function widthOf(margin: string): number {
  let width = 0;
  for (const each of margin) {
    width += each === "\t" ? TAB_WIDTH - (width % TAB_WIDTH) : 1;
  }
  return width;
}

/** Returns the margin of a topic's text. */
export function innerMargin({ margin, marker }: Prefix): string {
  const ofQuote = Number(margin.endsWith(">")); // the first space after its mark
  return margin + " ".repeat(ofQuote + widthOf(margin + marker) - widthOf(margin));
}

/** Returns a line without as much of a margin as it has. */
export function withoutMargin(line: string, margin: string): string {
  if (line.startsWith(margin)) {
    return line.slice(margin.length);
  }
  const width = widthOf(margin);
  let [at, quotes] = [0, margin.split(">").length - 1];
  const isMargin = (sign = "") => /[ \t]/.test(sign) || (sign === ">" && quotes-- > 0);
  while (widthOf(line.slice(0, at)) < width && isMargin(line[at])) {
    at += 1;
  }
  return " ".repeat(Math.max(widthOf(line.slice(0, at)) - width, 0)) + line.slice(at);
}

export function withMargin(line: string, margin: string): string {
  return line === "" ? margin.trimEnd() : margin + line;
}

export function linesIn(text: string, from: number, to: number): string[] {
  return text.slice(from, to).split(/\r?\n/).slice(0, -1);
}

export function lineEndOf(text: string): string {
  return text[text.indexOf("\n") - 1] === "\r" ? "\r\n" : "\n";
}

/** Returns a topic and all below it, in reading order. */
export function branchAt(entry: Entry): Entry[] {
  return [entry, ...entry.children.flatMap(branchAt)];
}
