// A whole note as one element: title, properties, text and what it embeds.

import { type NodeRef, referenceTo, type VaultNode } from "../../api/space.ts";
import { nameOf } from "../../shell/reading.ts";
import { element, withAttributes } from "../../viewers/elements.ts";
import { isDendron } from "../dendron.ts";
import type { Embed } from "../preview/addresses.ts";
import { DEEPEST, labelOf } from "../preview/embedded.ts";
import { propertiesOf, writtenOf } from "../property_values.ts";
import { withoutComments } from "./comments.ts";
import type { Embeds } from "./embeds.ts";
import { type Part, partsOfText } from "./parts.ts";

interface Context {
  from: NodeRef;
  /** What is embedded on the way to this text, each as `KEY#place`. */
  within: readonly string[];
  embeds: Embeds;
}

const AUTO = { dir: "auto" };

/** What `embeds` lacks is shown by its name, and a formula as its source. */
export function articleOf(node: VaultNode, text: string, embeds: Embeds): HTMLElement {
  const properties = propertiesOf(node).flatMap(([name, value]) => [
    element("dt", "", element("bdi", "", name)),
    element("dd", "", element("bdi", "", writtenOf(value))),
  ]);
  return element(
    "article",
    "note",
    withAttributes(element("h1", "title", nameOf(node)), AUTO),
    properties.length > 0 ? element("dl", "", ...properties) : "",
    textOf(node, text, { from: node, within: [referenceTo(node)], embeds }),
  );
}

function textOf(node: VaultNode, text: string, context: Context): Node {
  const parts = partsOfText(withoutComments(text), nameOf(node), isDendron(node));
  return filled(new DocumentFragment(), parts, context);
}

function filled<T extends ParentNode>(parent: T, parts: readonly Part[], context: Context): T {
  for (const part of parts) {
    parent.append(nodeOf(part, context));
  }
  return parent;
}

function nodeOf(part: Part, context: Context): Node | string {
  if (typeof part === "string") {
    return part;
  }
  if ("formula" in part) {
    return formulaOf(part.formula, context.embeds.formulas);
  }
  if ("embed" in part) {
    return embedded(part.embed, context);
  }
  if ("html" in part) {
    return htmlBlock(part.html, context);
  }
  if ("diagram" in part) {
    const image = context.embeds.diagrams.get(part.diagram);
    return element("div", "diagram", image?.cloneNode() ?? element("pre", "", part.diagram));
  }
  // A paragraph can hold no blocks, and a browser would end it there when it reads the HTML file.
  const tag = part.tag === "p" && holdsNote(part, context) ? "div" : part.tag;
  return filled(
    withAttributes(document.createElement(tag), part.attributes),
    part.children,
    context,
  );
}

function holdsNote(part: Part, context: Context): boolean {
  if (typeof part === "string") {
    return false;
  }
  return "embed" in part
    ? "node" in (context.embeds.get(context.from, part.embed.target) ?? {})
    : "tag" in part && part.children.some((child) => holdsNote(child, context));
}

function htmlBlock(source: string, context: Context): Node {
  const content = context.embeds.html?.htmlOf(source, {
    link: ({ target, isWeb }) =>
      isWeb
        ? withAttributes(element("a"), { href: target, rel: "noreferrer" })
        : element("span", "link"),
    embed: (embed) => embedded(embed, context),
  });
  return withAttributes(element("div", "html-block", ...(content ?? [source])), AUTO);
}

export function formulaOf(written: string, formulas: Embeds["formulas"]): Node {
  const source = withAttributes(element("code", "", written), { dir: "ltr" });
  try {
    const tex = written.replace(/^\$\$?|\$\$?$/g, "");
    return formulas?.formulaOf(tex, written.startsWith("$$")) ?? source;
  } catch {
    return source; // it is no TeX
  }
}

function embedded({ target, width }: Embed, { from, within, embeds }: Context): Node {
  const found = embeds.get(from, target);
  if (found !== null && "image" in found) {
    return Object.assign(found.image.cloneNode(), width === null ? {} : { width });
  }
  if (found === null || within.includes(found.place) || within.length > DEEPEST) {
    return element("span", "link", labelOf(target));
  }
  const { node, place, draw } = found;
  return element(
    "div",
    "embedded-note",
    withAttributes(element("div", "embedded-name", nameOf(node)), AUTO),
    draw((text) => textOf(node, text, { from: node, within: [...within, place], embeds })),
  );
}
