// Shows the note that a link means, or its section, beside the link. It only reads.

import { EditorView } from "@codemirror/view";
import { atEvents } from "../api/events.ts";
import { referenceTo, type VaultNode } from "../api/space.ts";
import { readNode } from "../api/use_answer.ts";
import htmlStyles from "../editor/html/html.css" with { type: "text" };
import { adopt, sheetOf } from "../editor/look.ts";
import { embeddedText, nodeCalled } from "../editor/preview/embedded.ts";
import { nestedText } from "../editor/preview/nested.ts";
import textStyles from "../editor/preview/preview.css" with { type: "text" };
import { preview } from "../editor/preview/preview.ts";
import { note } from "../editor/preview/state.ts";
import { partsOf } from "../editor/preview/targets.ts";
import { spaceInAddress } from "../shell/address.ts";
import { nameOf } from "../shell/reading.ts";
import { placeOf } from "../shell/route.ts";
import { addStyles } from "../shell/styles.ts";
import { texts } from "../texts/texts.ts";
import { element, withAttributes } from "../viewers/elements.ts";
import viewerStyles from "../viewers/viewers.css" with { type: "text" };
import styles from "./link_preview.css" with { type: "text" };

const GAP = 6;
const MARGIN = 12;
const MOST_HEIGHT = 380;

addStyles(styles);
const sheet = sheetOf(textStyles + htmlStyles + viewerStyles);

/** Shows it until `signal` ends. A link to a file, or to a note without a text, has none. */
export async function showPreview(link: HTMLElement, signal: AbortSignal): Promise<void> {
  const [name, at] = partsOf(link.getAttribute("data-target") ?? "");
  const node = await meantNode(link, name, signal);
  const text = node?.body ? await embeddedText(node, at, signal) : null;
  if (node === null || !text || signal.aborted || !link.isConnected) {
    return;
  }
  const host = element("div");
  const root = host.attachShadow({ mode: "open" });
  adopt(root, sheet);
  const title = withAttributes(element("p", "link-preview-title", nameOf(node)), { dir: "auto" });
  const popup = withAttributes(element("aside", "link-preview", title, host), {
    "aria-label": texts.finding.previewOf(nameOf(node)),
    tabindex: "0",
  });
  document.body.append(popup);
  placeBeside(link, popup);
  const within = [referenceTo(node) + at];
  root.append(nestedText(text, { node, within, look: preview(), root, signal }));
  const stop = atEvents(
    ({ type, key }) => key === node.key && /erased|deleted/.test(type) && popup.remove(),
  );
  signal.addEventListener("abort", () => {
    stop();
    popup.remove();
  });
}

async function meantNode(
  link: HTMLElement,
  name: string,
  signal: AbortSignal,
): Promise<VaultNode | null> {
  const editor = link.closest<HTMLElement>(".cm-editor");
  const writer = editor && EditorView.findFromDOM(editor)?.state.facet(note);
  if (writer) {
    return nodeCalled(name, writer, signal);
  }
  const hash = link.getAttribute("href") ?? "";
  const [screen, key] = placeOf(hash);
  return screen === "thought" && key
    ? readNode({ space: spaceInAddress({ search: "", hash }), key }, signal)
    : null;
}

/** Puts it below the link, or above if there is more room. It never covers the link. */
function placeBeside(link: HTMLElement, popup: HTMLElement): void {
  const { left, top, bottom } = link.getBoundingClientRect();
  const below = innerHeight - bottom;
  const isBelow = below >= Math.min(MOST_HEIGHT, top);
  Object.assign(popup.style, {
    left: `${Math.max(MARGIN, Math.min(left, innerWidth - popup.offsetWidth - MARGIN))}px`,
    maxHeight: `${Math.min(MOST_HEIGHT, (isBelow ? below : top) - GAP - MARGIN)}px`,
    ...(isBelow ? { top: `${bottom + GAP}px` } : { bottom: `${innerHeight - top + GAP}px` }),
  });
}
