// The source of formulas, HTML and code, without the marks of the quotes and lists around it.

import type { Text } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

export function sourceOf(node: SyntaxNode, doc: Text): string {
  let quotes = 0;
  for (let outer = node.parent; outer !== null; outer = outer.parent) {
    quotes += Number(outer.name === "Blockquote");
  }
  const margin = new RegExp(`\n(?:[ \t]*> ?){0,${quotes}}`, "g");
  return doc.sliceString(node.from, node.to).replace(margin, "\n").trim();
}

export function codeOf(node: SyntaxNode, doc: Text): string {
  return node
    .getChildren("CodeText")
    .map(({ from, to }) => doc.sliceString(from, to))
    .join("");
}

/** Returns the source of a Mermaid diagram, or null for other nodes. */
export function diagramOf(node: SyntaxNode, doc: Text): string | null {
  const info = node.name === "FencedCode" ? node.getChild("CodeInfo") : null;
  const isMermaid = info !== null && /^mermaid(?:\s|$)/i.test(doc.sliceString(info.from, info.to));
  return isMermaid ? codeOf(node, doc).replaceAll("\r", "") : null;
}

/** Returns the search of a `query` block on one line; empty for other nodes. */
export function queryOf(node: SyntaxNode, doc: Text): string {
  const info = node.getChild("CodeInfo");
  const isQuery = info !== null && doc.sliceString(info.from, info.to).trim() === "query";
  return isQuery
    ? codeOf(node, doc)
        .replace(/[\r\n]+/g, " ")
        .trim()
    : "";
}
