// Makes the elements of a block of HTML.

import type { DefaultTreeAdapterMap, parseFragment } from "parse5";
import { element, withAttributes } from "../../viewers/elements.ts";
import type { Embed, Target } from "../preview/addresses.ts";
import { allowed } from "./allowlist.ts";
import { embedOfTag, linkOfTag, mediaLabel } from "./references.ts";

const DEEPEST = 100;

/** The editor and paper differ in these. */
export interface References {
  link(target: Target): HTMLElement;
  embed(embed: Embed): Node | string;
}

export async function loadHtml() {
  const parser = await import("./html_parser.ts");
  return { htmlOf: htmlOf.bind(null, parser.parseFragment) };
}

/** Tags that are not allowed are shown as they are written. */
function htmlOf(
  parse: typeof parseFragment,
  source: string,
  references: References,
): (Node | string)[] {
  const written = (at?: { startOffset: number; endOffset: number } | null) =>
    at ? source.slice(at.startOffset, at.endOffset) : "";

  function shown(node: DefaultTreeAdapterMap["childNode"], depth: number): (Node | string)[] {
    if (!("tagName" in node)) {
      return "value" in node ? [node.value] : [];
    }
    const at = node.sourceCodeLocation;
    const attributes = Object.fromEntries(node.attrs.map(({ name, value }) => [name, value]));
    const tag = { name: node.tagName, attributes };
    const embed = embedOfTag(tag, () => written(at));
    if (embed !== null || depth > DEEPEST) {
      return [embed ? references.embed(embed) : written(at)];
    }
    const label = mediaLabel(tag);
    const content = label ? [label] : node.childNodes.flatMap((each) => shown(each, depth + 1));
    const safe = allowed(tag);
    if (safe === null) {
      return [element("span", "quiet", written(at?.startTag), ...content, written(at?.endTag))];
    }
    const link = linkOfTag(tag);
    const made = link
      ? references.link(link)
      : withAttributes(document.createElement(safe.name), safe.attributes);
    made.append(...content);
    return [made];
  }

  const { childNodes } = parse(source, { sourceCodeLocationInfo: true });
  return childNodes.flatMap((node) => shown(node, 0));
}
