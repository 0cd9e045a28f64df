// Pairs the HTML tags within a paragraph, so that `<sub>2</sub>` is one node, as `*2*` is.

import type { Text } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";
import type { MarkdownConfig } from "@lezer/markdown";
import { type HtmlTag, PAIRED, tagOf } from "./allowlist.ts";

const DELIMITERS = new Map(PAIRED.map((name) => [name, {}]));
const TAG = /^<(?:([a-z\d]+)(?:\s[^<>]*)?|\/([a-z\d]+)\s*)>/i;
const LONGEST_TAG = 2000;

export const htmlElements: MarkdownConfig = {
  defineNodes: ["HTMLElement", "HTMLMark"],
  parseInline: [
    {
      name: "HTMLElement",
      before: "HTMLTag",
      parse(context, next, from) {
        if (next !== "<".charCodeAt(0)) {
          return -1;
        }
        const [tag = "", start, end = ""] = TAG.exec(context.slice(from, from + LONGEST_TAG)) ?? [];
        const delimiter = DELIMITERS.get((start ?? end).toLowerCase());
        if (delimiter === undefined) {
          return -1;
        }
        if (start !== undefined) {
          context.addDelimiter(delimiter, from, from, true, false);
          return -1; // the usual rule adds the tag, which stays alone if nothing ends it
        }
        const opening = context.findOpeningDelimiter(delimiter);
        if (opening === null) {
          return -1;
        }
        const begin = context.getDelimiterAt(opening)?.from;
        const content = context.takeContent(opening);
        const [first, ...inner] = content;
        if (first === undefined || first.from !== begin) {
          for (const each of content) {
            context.addElement(each); // the start tag was malformed
          }
          return -1;
        }
        const to = from + tag.length;
        return context.addElement(
          context.elt("HTMLElement", begin, to, [
            context.elt("HTMLMark", begin, first.to),
            ...inner,
            context.elt("HTMLMark", from, to),
          ]),
        );
      },
    },
  ],
};

/** Returns the start tag of an element, or a tag that stands alone; null for other nodes. */
export function tagAt(node: SyntaxNode, doc: Text): HtmlTag | null {
  const tag = node.name === "HTMLElement" ? node.firstChild : node.name === "HTMLTag" ? node : null;
  return tag && tagOf(doc.sliceString(tag.from, tag.to));
}
