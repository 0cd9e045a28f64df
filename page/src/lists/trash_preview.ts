// Shows a deleted note as it is printed.

import { Text } from "@codemirror/state";
import type { NodeDocument } from "../api/schema.ts";
import { adopt, sheetOf } from "../editor/look.ts";
import { parser } from "../editor/markdown_language.ts";
import { articleOf } from "../editor/rendering/article.ts";
import { Embeds } from "../editor/rendering/embeds.ts";
import styles from "../editor/rendering/note.css" with { type: "text" };

const sheet = sheetOf(styles);

export async function showNote(
  host: HTMLElement,
  node: NodeDocument,
  text: string,
  signal: AbortSignal,
): Promise<void> {
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  const embeds = new Embeds(signal);
  adopt(root, sheet);
  root.replaceChildren(articleOf(node, text, embeds));
  void [parser, Text];
}
