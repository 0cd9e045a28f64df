// Makes elements where Preact does not: in the editor, in the viewers and for paper.

import { words } from "./texts.ts";

export function element<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  className = "",
  ...content: (Node | string)[]
): HTMLElementTagNameMap[K] {
  const made = document.createElement(tag);
  if (className !== "") {
    made.className = className;
  }
  made.append(...content);
  return made;
}

export function withAttributes<T extends HTMLElement | SVGElement>(
  made: T,
  attributes: Record<string, string>,
): T {
  for (const [name, value] of Object.entries(attributes)) {
    if (name === "style") {
      made.style.cssText = value; // the content policy refuses the attribute, but not the property
    } else {
      made.setAttribute(name, value);
    }
  }
  return made;
}

/** Returns a line that says why something is not shown. */
export function failure(error: unknown): HTMLElement {
  return element("div", "viewer-failure", (error instanceof Error && error.message) || words.away);
}
