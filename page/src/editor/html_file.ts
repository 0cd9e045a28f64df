// A note as an HTML file that stands alone. It is loaded when somebody saves one.

import { dataUrlOf } from "../viewers/svg.ts";
import type { Rendered } from "./rendering/printing.ts";

/** The file has no script and no remote resource. If it had, a browser would refuse them. */
const POLICY =
  "default-src 'none'; img-src data:; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'";

export async function htmlFileOf(
  { article, styles, pictures }: Rendered,
  title: string,
): Promise<Blob> {
  // In a document without a window, the page's policy does not apply and nothing is loaded.
  const file = document.implementation.createHTMLDocument(title);
  file.body.append(file.createElement("main"));
  file.body.firstChild?.appendChild(article);
  for (const image of article.querySelectorAll<HTMLImageElement>("img[src^=blob]")) {
    image.src = await dataUrlOf(pictures(image.src));
  }
  const lines = [
    "<!doctype html>",
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${POLICY}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    file.head.innerHTML,
    `<style>\nbody { margin: 32px 20px; background: white; }\n${styles}</style>`,
    file.body.innerHTML,
  ];
  return new Blob([`${lines.join("\n")}\n`], { type: "text/html" });
}
