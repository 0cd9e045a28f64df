// How the parts within a line look. Lines and the cells of tables are both made from this.

import type { Text } from "@codemirror/state";
import type { WidgetType } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";
import { characterOf } from "../entities.ts";
import { EMBEDDED } from "../markdown_language.ts";
import type { Span } from "../places.ts";
import { words } from "../texts.ts";
import { Embedded } from "./embedded.ts";
import { leadingTo, linkOf } from "./targets.ts";
import { Formula, Sign } from "./widgets.ts";

/** `from` and `to` hold what is read; the rest of the part is marks. */
export interface Styled extends Span {
  tagName: "strong" | "em" | "del" | "mark" | "code" | "sup" | "span";
  class?: string;
  attributes?: Record<string, string>;
}

const ENCLOSED: Record<string, Styled["tagName"]> = {
  StrongEmphasis: "strong",
  Emphasis: "em",
  Strikethrough: "del",
  Marked: "mark",
  InlineCode: "code",
  Autolink: "span",
};
const QUIET = /^(?:Aside|BlockName|Comment|HTMLTag)$/;

/** Returns the element that a part is read in, or null for plain text. */
export function styleOf(node: SyntaxNode, doc: Text, isDendron: boolean): Styled | null {
  const { name, from, to } = node;
  const tagName = ENCLOSED[name];
  if (tagName !== undefined) {
    return { tagName, from: node.firstChild?.to ?? from, to: node.lastChild?.from ?? to };
  }
  if (name === "Escape") {
    return { tagName: "span", from: from + 1, to };
  }
  if (name === "Tag") {
    const attributes = leadingTo({ target: `tag:${doc.sliceString(from + 1, to).toLowerCase()}`, isWeb: false });
    return { tagName: "span", class: "tag", from, to, attributes };
  }
  if (name === "Footnote") {
    const target = `#${doc.sliceString(from, to)}`;
    const attributes = { ...leadingTo({ target, isWeb: false }), "aria-label": words.footnote(target.slice(3, -1)) };
    return { tagName: "sup", class: "footnote", from: from + 2, to: to - 1, attributes };
  }
  if (name === "FootnoteName") {
    return { tagName: "sup", class: "footnote", from: from + 2, to: to - 2 };
  }
  if (QUIET.test(name)) {
    return { tagName: "span", class: "quiet", from, to };
  }
  const link = linkOf(node, doc, isDendron);
  const read = link === null || link.from === link.to ? { from, to } : { from: link.from, to: link.to };
  return link && { tagName: "span", class: "link", ...read, attributes: leadingTo(link) };
}

export interface Embed {
  target: string;
  /** In pixels; null for as wide as there is room. */
  width: number | null;
}

/** Returns the file or note that a part shows, or null. Pictures of the web stay links: nothing is fetched. */
export function embedOf(node: SyntaxNode, doc: Text): Embed | null {
  const link = node.name === "Embedded" || node.name === "Image" ? linkOf(node, doc) : null;
  if (link === null || link.isWeb) {
    return null;
  }
  const written = doc.sliceString(node.from, node.to);
  const width = EMBEDDED.exec(written)?.[2] ?? /^!\[[^\]]*\|(\d+)(?:x\d+)?\]/.exec(written)?.[1];
  return { target: link.target, width: Number(width) || null };
}

/** Returns what stands in place of a part, or null. */
export function widgetOf(node: SyntaxNode, doc: Text): WidgetType | null {
  const written = () => doc.sliceString(node.from, node.to);
  switch (node.name) {
    case "Formula":
      return new Formula(written());
    case "Entity": {
      const sign = characterOf(written());
      return sign === null ? null : new Sign("span", "", sign);
    }
    default: {
      const embed = embedOf(node, doc);
      return embed && new Embedded(embed.target, embed.width);
    }
  }
}
