// What an HTML element links to or embeds. As in Markdown, media on the web are only linked.

import { type Embed, isDataPicture, type Target, targetOf } from "../preview/addresses.ts";
import type { HtmlTag } from "./allowlist.ts";

const MEDIA = /^(?:audio|embed|iframe|img|source|video)$/;

export function linkOfTag({ name, attributes: { href = "", src = "" } }: HtmlTag): Target | null {
  return name === "a" ? targetOf(href.trim()) : MEDIA.test(name) ? targetOf(src.trim()) : null;
}

/** Returns the words of the link that stands in place of media on the web, or null. */
export function mediaLabel(tag: HtmlTag): string | null {
  const link = MEDIA.test(tag.name) ? linkOfTag(tag) : null;
  const { alt, title } = tag.attributes;
  return link && (alt || title || link.target);
}

/** `source` returns the whole element as it is written. */
export function embedOfTag(tag: HtmlTag, source: () => string): Embed | null {
  const { src = "", width = "" } = tag.attributes;
  if (tag.name === "svg") {
    // HTML implies the namespace, and a picture needs it.
    const start = /^<svg(?![^>]*\sxmlns=)/i;
    const svg = source().replace(start, '<svg xmlns="http://www.w3.org/2000/svg"');
    return { target: `data:image/svg+xml,${svg.replaceAll("%", "%25")}`, width: null };
  }
  const isHere = MEDIA.test(tag.name) && (isDataPicture(src) || linkOfTag(tag)?.isWeb === false);
  return isHere ? { target: src.trim(), width: Number(width.replace(/px$/, "")) || null } : null;
}
