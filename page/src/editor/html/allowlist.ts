// The HTML that a note may use. Elements are made one by one from this list: the browser parses none of it.

import { characterOf } from "../entities.ts";

export type Attributes = Record<string, string>;

export interface HtmlTag {
  name: string;
  attributes: Attributes;
}

const names = (text: string) => new Set(text.split(/\s+/));

const INLINE = names(`abbr b bdi bdo big br cite code del dfn em i ins kbd mark q rp rt ruby s samp
  small span strike strong sub sup time tt u var wbr`);
const BLOCKS = names(`blockquote caption center col colgroup dd details div dl dt figcaption figure
  h1 h2 h3 h4 h5 h6 hr li ol p pre summary table tbody td tfoot th thead tr ul`);
/** These lose their function. Links and media get theirs back by the rules for Markdown's. */
const AS_SPAN = names("a audio button embed font iframe img label picture source svg video");
const AS_DIV = names("address article aside footer header main nav section");
const VOID = names("br col embed hr img source wbr");
const ATTRIBUTES = names("colspan dir lang open reversed rowspan span start title");
/** None of them can fetch anything, or take an element out of the flow of the text. */
const PROPERTY =
  /^(?:color|background(?:-color)?|font(?:-(?:family|size|style|variant|weight))?|text-(?:align|decoration|transform)|vertical-align|(?:max-)?width|(?:padding|margin|border)(?:-(?:top|right|bottom|left))?|border-(?:radius|color|style|width|collapse)|display|gap|justify-content|align-items|flex(?:-wrap|-direction)?|list-style-type)$/;
/** No escapes, no negative numbers, and no functions but colours. */
const VALUE = /^(?:(?:rgb|hsl)a?\([\d\s.,%/]*\)|[\w\s#%.,'"]|-(?=[a-z]))+$/i;
const ATTRIBUTE = /\s([^\s"'<>/=]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+)))?/g;

/** The names of the elements that have an end tag. */
export const PAIRED = [...INLINE, ...BLOCKS, ...AS_SPAN, ...AS_DIV].filter(
  (name) => !VOID.has(name),
);

/** Reads one start or end tag. */
export function tagOf(written: string): HtmlTag {
  const attributes = [...written.matchAll(ATTRIBUTE)].map(([, name = "", double, single, bare]) => [
    name.toLowerCase(),
    (double ?? single ?? bare ?? "").replace(/&#?\w+;/g, (each) => characterOf(each) ?? each),
  ]);
  const name = /^<\/?([^\s/>]+)/.exec(written)?.[1]?.toLowerCase() ?? "";
  return { name, attributes: Object.fromEntries(attributes) };
}

export function isBlock(name: string): boolean {
  return BLOCKS.has(name);
}

/** Returns what is left of a tag, or null if its element is not allowed. */
export function allowed({ name, attributes }: HtmlTag): HtmlTag | null {
  const shown = AS_SPAN.has(name) ? "span" : AS_DIV.has(name) ? "div" : name;
  if (!INLINE.has(shown) && !BLOCKS.has(shown)) {
    return null;
  }
  const kept = Object.entries(attributes).filter(([each]) => ATTRIBUTES.has(each));
  const style = allowedStyle(attributes);
  return { name: shown, attributes: { ...Object.fromEntries(kept), ...(style && { style }) } };
}

function allowedStyle({ style = "", color, face, align, bgcolor }: Attributes): string {
  const legacy = { color, "font-family": face, "text-align": align, background: bgcolor };
  return [...Object.entries(legacy), ...style.split(";").map((each) => each.split(/:(.*)/s))]
    .flatMap(([written = "", value = ""]) => {
      const property = written.trim().toLowerCase();
      return PROPERTY.test(property) && VALUE.test(value) ? `${property}: ${value.trim()}` : [];
    })
    .join("; ");
}
