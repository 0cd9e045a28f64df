// Renders the Markdown of a post, in a shadow root with the styles of a rendered note.

import { signal } from "@preact/signals";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { shownText } from "../api/published_text.ts";
import { adopt, sheetOf } from "../editor/look.ts";
import { loadFormulas } from "../editor/preview/widgets.ts";
import { formulaOf } from "../editor/rendering/article.ts";
import type { Embeds } from "../editor/rendering/embeds.ts";
import noteStyles from "../editor/rendering/note.css" with { type: "text" };
import { type Part, partsOfPost } from "../editor/rendering/parts.ts";
import { loadPart } from "../shell/loading.ts";
import { tellNotLoaded } from "../shell/notice.tsx";
import { addressTo } from "../shell/route.ts";
import { element, withAttributes } from "../viewers/elements.ts";
import postStyles from "./post_markdown.css" with { type: "text" };

const sheet = sheetOf(noteStyles + postStyles);
const formulas = signal<Embeds["formulas"]>(null);

interface PostMarkdownProps {
  text: string;
  /** The ids of the author's posts, by their references. Without it, links cannot be followed. */
  links?: Record<string, string> | undefined;
  /** Whether its headings belong to the outline of the screen. */
  isPage?: boolean;
}

export function PostMarkdown({ text, links, isPage = false }: PostMarkdownProps) {
  const host = useRef<HTMLDivElement>(null);
  const parts = useMemo(() => partsOfPost(text), [text]);
  const loaded = text.includes("$") ? formulas.value : null;
  useLayoutEffect(() => {
    const outer = host.current as HTMLElement;
    const root = outer.shadowRoot ?? outer.attachShadow({ mode: "open" });
    adopt(root, sheet);
    adopt(root, loaded?.sheet ?? sheet);
    root.replaceChildren(element("div", "note", ...parts.map((part) => nodeOf(part, links))));
    for (const heading of root.querySelectorAll<HTMLElement>("h1, h2, h3, h4, h5, h6")) {
      withAttributes(heading, isPage ? { "aria-level": "2" } : { role: "none" });
    }
    const observer = new ResizeObserver(makeScrollersFocusable);
    for (const block of root.querySelectorAll(".note > :has(math, tr)")) {
      observer.observe(block);
    }
    return () => observer.disconnect();
  }, [parts, loaded, JSON.stringify(links)]);
  return <div ref={host} class="post-markdown" />;
}

function makeScrollersFocusable(blocks: ResizeObserverEntry[]): void {
  for (const { target } of blocks) {
    if (target.scrollWidth > target.clientWidth) {
      target.setAttribute("tabindex", "0");
    }
  }
}

function nodeOf(part: Part, links: PostMarkdownProps["links"]): Node | string {
  if (typeof part === "string") {
    return shownText(part);
  }
  if ("formula" in part) {
    if (formulas.peek() === null) {
      loadPart(loadFormulas).then((loaded) => {
        formulas.value = loaded;
      }, tellNotLoaded);
    }
    const source = shownText(part.formula);
    const formula = formulaOf(source, formulas.peek());
    if (formula instanceof Element) {
      formula.setAttribute("data-source", source); // for quoting
    }
    return formula;
  }
  if (!("tag" in part)) {
    return "embed" in part
      ? ""
      : element("pre", "", shownText("html" in part ? part.html : part.diagram));
  }
  const made =
    part.tag === "a"
      ? linkTo(part.attributes["data-post"] ?? "", links)
      : withAttributes(document.createElement(part.tag), part.attributes);
  made.append(...part.children.map((child) => nodeOf(child, links)));
  return made;
}

function linkTo(reference: string, links: PostMarkdownProps["links"]): HTMLElement {
  const post = links?.[reference];
  return post === undefined
    ? element("span", links ? "" : "link")
    : withAttributes(element("a"), { href: addressTo("post", post) });
}
