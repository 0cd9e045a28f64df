// Turns a whole text into elements, for printing, HTML files and posts. It reads the text as the editor does.
//
// What people wrote only ever becomes a text node, the address of a link to the web, or HTML of the allowlist.

import { Text } from "@codemirror/state";
import type { SyntaxNode, Tree } from "@lezer/common";
import { classHighlighter, highlightCode } from "@lezer/highlight";
import { DIRECTION_REACH, directionOf } from "../direction.ts";
import { characterOf } from "../entities.ts";
import { mediaLabel } from "../html/references.ts";
import { tagAt } from "../html/syntax.ts";
import { parser } from "../markdown_language.ts";
import type { Span } from "../places.ts";
import type { Embed } from "../preview/addresses.ts";
import { calloutOf } from "../preview/callouts.ts";
import { loadedParser } from "../preview/code_languages.ts";
import { embedOf, styleOf } from "../preview/inline.ts";
import { cellsOf, sidesOf } from "../preview/table.ts";
import { writtenLink } from "../preview/targets.ts";
import { listsSavedPosts } from "../saved_posts.ts";
import { codeOf, diagramOf, sourceOf } from "../sources.ts";

export interface Tagged {
  tag: string;
  attributes: Record<string, string>;
  children: Part[];
}

/** `formula` has its dollars. */
export type Part =
  string | Tagged | { formula: string } | { embed: Embed } | { html: string } | { diagram: string };

export interface Source {
  doc: Text;
  isDendron: boolean;
  isPost?: boolean;
}

/** The inline syntax that has an effect in a post, besides links to posts. */
const IN_POSTS =
  /^(?:(?:Strong)?Emphasis|Strikethrough|Marked|InlineCode|Escape|Entity|Formula|HardBreak|Footnote(?:Name)?|(?:Quote|Header)Mark)$/;

/** Returns the blocks of a text. A first heading that repeats `title` is left out, as in the editor. */
export function partsOfText(text: string, title: string, isDendron = false): Part[] {
  const source = { doc: Text.of(text.split(/\r\n?|\n/)), isDendron };
  const nodes = childrenOf(parser.parse(source.doc.toString()).topNode);
  const [first] = nodes;
  const isTitle =
    first?.name === "ATXHeading1" &&
    first.from < 3 &&
    read(first, source).slice(1).trim() === title;
  return nodes.slice(Number(isTitle)).flatMap((node) => block(node, source));
}

/** Returns the blocks of a post. Its only links are `<a data-post="REFERENCE">`, and it embeds nothing. */
export function partsOfPost(text: string): Part[] {
  const source = { doc: Text.of(text.split(/\r\n?|\n/)), isDendron: false, isPost: true };
  try {
    const nodes = childrenOf(parser.parse(source.doc.toString()).topNode);
    return nodes.flatMap((node) => block(node, source));
  } catch {
    return [tagged("pre", {}, [text])]; // it is nested too deeply for the stack
  }
}

/** Returns the words of a heading as they are read. */
export function headingText(tree: Tree, { from }: Span, source: Source): string {
  let node: SyntaxNode = tree.resolve(from, 1);
  while (!node.type.is("Block") && node.parent !== null) {
    node = node.parent;
  }
  return textOf(inline(node, node, source))
    .replace(/\s+/g, " ")
    .trim();
}

function textOf(parts: readonly Part[]): string {
  const one = (part: Part): string => {
    if (typeof part === "string") {
      return part;
    }
    if ("tag" in part) {
      return part.tag === "br" ? " " : textOf(part.children);
    }
    return "formula" in part ? part.formula : "";
  };
  return parts.map(one).join("");
}

export function tagged(
  tag: string,
  attributes: Tagged["attributes"],
  children: Part[] = [],
): Tagged {
  return { tag, attributes, children };
}

function childrenOf(node: SyntaxNode): SyntaxNode[] {
  const children = [];
  for (let child = node.firstChild; child !== null; child = child.nextSibling) {
    children.push(child);
  }
  return children;
}

function read({ from, to }: Span, { doc }: Source): string {
  return doc.sliceString(from, to);
}

function sideOf({ from, to }: Span, source: Source): Tagged["attributes"] {
  const dir = directionOf(read({ from, to: Math.min(to, from + DIRECTION_REACH) }, source));
  return dir === null ? {} : { dir };
}

function block(node: SyntaxNode, source: Source): Part[] {
  const { name } = node;
  const side = sideOf(node, source);
  const blocks = () => childrenOf(node).flatMap((child) => block(child, source));
  const level = /Heading(\d)$/.exec(name)?.[1];
  if (level !== undefined) {
    return [tagged(`h${level}`, side, trimmed(inline(node, node, source)))];
  }
  switch (name) {
    case "Paragraph":
      return [tagged("p", side, trimmed(inline(node, node, source)))];
    case "FootnoteText":
      return [tagged("p", { ...side, class: "small" }, inline(node, node, source))];
    case "Task":
      return [task(node, source)];
    case "BulletList":
      return [tagged("ul", side, blocks())];
    case "OrderedList":
      return [
        tagged("ol", { ...side, start: /\d+/.exec(read(node, source))?.[0] ?? "1" }, blocks()),
      ];
    case "ListItem":
      return [tagged("li", side, blocks())];
    case "Blockquote":
      return [callout(node, source) ?? tagged("blockquote", side, blocks())];
    case "FencedCode":
    case "CodeBlock":
      return [code(node, source)];
    case "FormulaBlock":
      return [
        tagged("div", { class: "formula", dir: "ltr" }, [{ formula: sourceOf(node, source.doc) }]),
      ];
    case "Table":
      return [table(node, source)];
    case "HorizontalRule":
      return [tagged("hr", {})];
    case "HTMLBlock":
      return [{ html: sourceOf(node, source.doc) }];
    case "CommentBlock":
    case "ProcessingInstructionBlock": {
      const text = sourceOf(node, source.doc);
      return listsSavedPosts(text) ? [] : [tagged("div", { class: "source", dir: "ltr" }, [text])];
    }
    case "LinkReference":
      return source.isPost ? [tagged("p", side, [read(node, source)])] : [];
    default:
      return []; // marks
  }
}

function task(node: SyntaxNode, source: Source): Part {
  const mark = node.firstChild ?? node;
  const isTicked = read(mark, source) !== "[ ]";
  const isDone = /x/i.test(read(mark, source));
  const box = tagged("input", { type: "checkbox", disabled: "", ...(isTicked && { checked: "" }) });
  const said = trimmed(inline(node, { from: mark.to, to: node.to }, source));
  const label = tagged("label", {}, [box, ...said]);
  return tagged("p", { class: isDone ? "task done" : "task" }, [label]);
}

function callout(node: SyntaxNode, source: Source): Part | null {
  const line = source.doc.lineAt(node.from);
  const found = calloutOf(line.text.slice(node.from - line.from));
  const [first, ...others] = childrenOf(node).filter(({ name }) => name !== "QuoteMark");
  if (found === null || first === undefined || !/^(?:Paragraph|Setext)/.test(first.name)) {
    return null;
  }
  const kind = tagged("bdi", { class: "callout-kind" }, [found.kind]);
  const title = inline(first, { from: node.from + found.to, to: line.to }, source);
  const rest = { from: line.to, to: first.to };
  const said = trimmed(inline(first, rest, source));
  const content = [
    tagged(
      found.fold ? "summary" : "p",
      { class: "callout-title" },
      found.hasTitle ? title : [kind],
    ),
    ...(said.length > 0 ? [tagged("p", sideOf(rest, source), said)] : []),
    ...others.flatMap((child) => block(child, source)),
  ];
  return tagged(
    "blockquote",
    { ...sideOf(node, source), class: `callout ${found.mood}` },
    found.fold ? [tagged("details", found.fold === "+" ? { open: "" } : {}, content)] : content,
  );
}

function code(node: SyntaxNode, source: Source): Part {
  const diagram = diagramOf(node, source.doc);
  if (diagram) {
    return { diagram };
  }
  const text = codeOf(node, source.doc);
  const info = node.getChild("CodeInfo");
  const tree = info && !source.isPost && loadedParser(read(info, source))?.parse(text);
  const parts: Part[] = tree ? [] : [text];
  if (tree) {
    const put = (piece: string, names: string) =>
      parts.push(names ? tagged("span", { class: names }, [piece]) : piece);
    highlightCode(text, tree, classHighlighter, put, () => parts.push("\n"));
  }
  return tagged("pre", { dir: "ltr" }, [tagged("code", {}, parts)]);
}

function table(node: SyntaxNode, source: Source): Part {
  const rule = node.getChild("TableDelimiter");
  const sides = sidesOf(rule ? read(rule, source) : "");
  const row = (line: SyntaxNode, tag: string) => {
    const cells = cellsOf(read(line, source));
    const cell = (side: string, column: number) => {
      const { from, to } = cells[column] ?? { from: 0, to: 0 };
      const content = line
        .getChildren("TableCell")
        .find((each) => each.to > line.from + from && each.from < line.from + to);
      const said = content ? inline(content, content, source) : [];
      return tagged(said.length > 0 ? tag : "td", side ? { class: side } : {}, [
        tagged("bdi", {}, said),
      ]);
    };
    return tagged("tr", {}, sides.map(cell));
  };
  return tagged("table", sideOf(node, source), [
    tagged(
      "thead",
      {},
      node.getChildren("TableHeader").map((line) => row(line, "th")),
    ),
    tagged(
      "tbody",
      {},
      node.getChildren("TableRow").map((line) => row(line, "td")),
    ),
  ]);
}

function isInCell(node: SyntaxNode): boolean {
  return node.name === "TableCell" || (node.parent !== null && isInCell(node.parent));
}

/** Returns what is read in a span of a node. */
function inline(node: SyntaxNode, { from, to }: Span, source: Source): Part[] {
  const parts: Part[] = [];
  const plain = (span: Span, isAfterMark: boolean) => {
    const written = read(span, source).replace(isAfterMark ? /^[ \t]+/ : /^$/, "");
    const text =
      written.includes("\\|") && isInCell(node) ? written.replaceAll("\\|", "|") : written;
    const between = node.name === "InlineCode" ? " " : tagged("br", {});
    parts.push(
      ...text.split(/\n[ \t]*/).flatMap((line, index) => (index ? [between, line] : [line])),
    );
  };
  let at = from;
  let isAfterMark = false;
  for (const child of childrenOf(node)) {
    if (child.from >= at && child.to <= to) {
      plain({ from: at, to: child.from }, isAfterMark);
      parts.push(...span(child, source));
      isAfterMark = /^(?:QuoteMark|HardBreak)$/.test(child.name);
      at = child.to;
    }
  }
  plain({ from: at, to: Math.max(at, to) }, isAfterMark);
  return parts.filter((part) => part !== "");
}

function span(node: SyntaxNode, source: Source): Part[] {
  const { name } = node;
  const written = read(node, source);
  if (source.isPost && !IN_POSTS.test(name)) {
    return inertSpan(node, source);
  }
  const embed = embedOf(node, source.doc);
  if (embed !== null) {
    return [{ embed }];
  }
  if (name === "QuoteMark" || name === "HeaderMark") {
    return [];
  }
  const tag = tagAt(node, source.doc);
  if (name === "HardBreak" || tag?.name === "br" || tag?.name === "hr") {
    return [tag?.name === "hr" ? tagged("span", { class: "rule" }) : tagged("br", {})];
  }
  if (name === "Formula" || name === "Entity") {
    return [
      name === "Formula"
        ? { formula: sourceOf(node, source.doc) }
        : (characterOf(written) ?? written),
    ];
  }
  const style = styleOf(node, source.doc, source.isDendron);
  if (style === null) {
    return inline(node, node, source);
  }
  const { "data-web": isWeb, "data-target": target } = style.attributes ?? {};
  const label = tag && mediaLabel(tag);
  const said = label ? [label] : inline(node, style, source);
  const attributes = target === undefined ? style.attributes : {}; // a file cannot lead to other notes
  return isWeb === undefined
    ? [
        tagged(
          target === undefined || style.tagName !== "a" ? style.tagName : "span",
          { ...attributes, ...(style.class && { class: style.class }) },
          said,
        ),
      ]
    : [tagged("a", { href: target ?? "", rel: "noreferrer" }, said)];
}

/** Returns a link of a post as its words, unless it leads to a post. Other syntax stays as it is written. */
function inertSpan(node: SyntaxNode, source: Source): Part[] {
  const link = writtenLink(node, source.doc);
  if (link === null) {
    return inline(node, node, source);
  }
  const said = inline(node, link.read, source);
  const reference = node.name === "Link" && /^post:([\da-f]+)$/.exec(link.address)?.[1];
  return reference ? [tagged("a", { "data-post": reference }, said)] : said;
}

/** Returns parts without the blanks and line breaks at their ends. */
function trimmed(parts: Part[]): Part[] {
  const says = (part: Part) =>
    typeof part === "string" ? part.trim() !== "" : !("tag" in part && part.tag === "br");
  const kept = parts.slice(parts.findIndex(says), parts.findLastIndex(says) + 1);
  return kept.map((part, index) =>
    typeof part === "string" && index === 0 ? part.replace(/^[ \t]+/, "") : part,
  );
}
