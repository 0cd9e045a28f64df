// Prints the open note, whole: the editor itself has only the lines that are in view.
//
// A browser does not wait for anything when it prints. So what the note embeds is fetched beforehand.

import { Text } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";
import { abilities } from "../../api/abilities.ts";
import { Problem } from "../../api/client.ts";
import type { DaemonEvent } from "../../api/event_stream.ts";
import { afterEvents, atEvents } from "../../api/events.ts";
import type { VaultNode } from "../../api/space.ts";
import { changesEdges, erases } from "../../api/use_answer.ts";
import { element } from "../../viewers/elements.ts";
import viewerStyles from "../../viewers/viewers.css" with { type: "text" };
import { viewerFor } from "../file.ts";
import htmlStyles from "../html/html.css" with { type: "text" };
import { adopt, sheetOf } from "../look.ts";
import { parser } from "../markdown_language.ts";
import { followTree } from "../parsed.ts";
import { articleOf } from "./article.ts";
import { Embeds } from "./embeds.ts";
import noteStyles from "./note.css" with { type: "text" };

/** A canvas or a PDF on its own page is printed as if its text embedded it. */
const OWN_FILE = "![[#page=1]]\n\n";
const PAUSE_MS = 1000;
const MOST_AHEAD = 64 * 1024 * 1024; // bytes of pictures that are fetched before anybody asks

const styles = noteStyles + htmlStyles + viewerStyles;
export const sheet = sheetOf(styles);

export interface Printer {
  print(): Promise<void>;
  /** Returns the note with all that it embeds, and the styles for it. */
  render(): Promise<Rendered>;
}

export interface Rendered {
  article: HTMLElement;
  styles: string;
  /** Returns the file of a picture by the address of its element. */
  pictures: (address: string) => Blob;
}

/** Makes the browser print this note in place of the page, until `signal` ends. */
export function printerOf(view: EditorView, node: () => VaultNode, signal: AbortSignal): Printer {
  const embeds = new Embeds(signal);
  const host = element("div", "printed");
  const root = host.attachShadow({ mode: "open" });
  const text = () => (viewerFor(node()) ? OWN_FILE : "") + view.state.sliceDoc();
  const article = () => articleOf(node(), text(), embeds);
  const show = () => {
    for (const each of [sheet, embeds.formulas?.sheet ?? sheet]) {
      adopt(root, each);
    }
    root.replaceChildren(article());
    for (const folded of root.querySelectorAll("details")) {
      folded.open = true; // paper cannot be unfolded
    }
    document.body.append(host);
  };
  // It stays afterwards, because phones report the end of printing too early.
  addEventListener("beforeprint", show, { signal });
  signal.addEventListener("abort", () => host.remove());
  if (abilities.canStreamFiles) {
    loadAhead(view, embeds, node(), signal);
  }
  const loadAll = () => {
    const doc = Text.of(text().split("\n"));
    embeds.forgetTexts();
    return embeds.load(node(), parser.parse(doc.toString()), doc, Number.POSITIVE_INFINITY);
  };
  return {
    async print() {
      await loadAll().catch(unlessAway);
      show();
      print();
    },
    async render() {
      await loadAll();
      return {
        article: article(),
        styles: styles + (embeds.formulas?.styles ?? ""),
        pictures: (address) => embeds.contentAt(address),
      };
    },
  };
}

function loadAhead(view: EditorView, embeds: Embeds, node: VaultNode, signal: AbortSignal): void {
  const own = viewerFor(node) ? OWN_FILE : "";
  let load = () => Promise.resolve();
  let last = load();
  const queue = () => {
    last = last.then(load).catch(() => undefined); // then names are printed; the menu's entry tries again
  };
  followTree(
    view,
    (tree, { doc }) => {
      load = async () => {
        await embeds.load(node, parser.parse(own), Text.of(own.split("\n")), MOST_AHEAD);
        await embeds.load(node, tree, doc, MOST_AHEAD);
      };
      queue();
    },
    { pauseMs: PAUSE_MS, signal },
  );
  const concerns = (event: DaemonEvent) => changesEdges(node.key)(event) || erases(event);
  const stop = afterEvents(concerns, () => {
    embeds.expireTexts();
    queue();
  });
  const stopErasing = atEvents((event) => erases(event) && embeds.forgetAll());
  signal.addEventListener("abort", stop);
  signal.addEventListener("abort", stopErasing);
}

/** Without the daemon, the text is printed all the same. */
function unlessAway(error: unknown): void {
  if (!(error instanceof Problem && error.status === 0)) {
    throw error;
  }
}
