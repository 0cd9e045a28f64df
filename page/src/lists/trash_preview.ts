// Shows a deleted note as it is printed. What it embeds is only named.

import { Text } from "@codemirror/state";
import type { VaultNode } from "../api/space.ts";
import { adopt } from "../editor/look.ts";
import { parser } from "../editor/markdown_language.ts";
import { articleOf } from "../editor/rendering/article.ts";
import { Embeds } from "../editor/rendering/embeds.ts";
import { sheet } from "../editor/rendering/printing.ts";

export async function showNote(
  host: HTMLElement,
  node: VaultNode,
  text: string,
  signal: AbortSignal,
): Promise<void> {
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  const embeds = new Embeds(signal);
  try {
    await embeds.load(node, parser.parse(text), Text.of(text.split("\n")), 0);
  } catch (error) {
    if (!signal.aborted) {
      throw error;
    }
  }
  if (!signal.aborted) {
    adopt(root, sheet);
    adopt(root, embeds.formulas?.sheet ?? sheet);
    root.replaceChildren(articleOf(node, text, embeds));
  }
}
