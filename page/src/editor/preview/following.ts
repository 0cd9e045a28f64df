// Follows the links of a text, by mouse and by keyboard.

import { forceParsing } from "@codemirror/language";
import { EditorView, ViewPlugin, keymap } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";
import { type NodeRef, isSameNode } from "../../api/space.ts";
import { attempt, tell } from "../../shell/notice.tsx";
import { type Pane, paneOf, visits, wantsBeside, shows } from "../../shell/panes.ts";
import { decoded, go, goInstead, openNote } from "../../shell/route.ts";
import { canEdit } from "../../api/spaces.ts";
import { linkName, meantBy, unclear } from "../../actions/linking.ts";
import { withKey } from "../markdown_language.ts";
import { treeAtSelection } from "../parsed.ts";
import { type Span, placeIn } from "../places.ts";
import { words } from "../texts.ts";
import { FOLLOW, tagOf } from "./link_addresses.ts";
import { missingLinks } from "./missing_links.ts";
import { note, setFound } from "./state.ts";
import { type TextLink, linkOf, partsOf } from "./targets.ts";

const ABOVE = 120; // pixels over a place that is shown
const BELOW = 4000; // letters that may be in view with it
const PARSING_MS = 150;
const [MIDDLE, RIGHT] = [1, 2]; // mouse buttons

/** Scrolls to a place and marks it; `!` is the end of the text, with the caret. */
export function showPlace(view: EditorView, at: string): void {
  if (at === "!") {
    view.focus();
    view.dispatch({ selection: { anchor: view.state.doc.length }, scrollIntoView: true });
    return;
  }
  if (at.startsWith(FOLLOW)) {
    const { space, key } = view.state.facet(note);
    goInstead(space, "thought", key); // else Back would follow it again
    void attempt(() => follow(view, { target: at.slice(1), isWeb: false }));
    return;
  }
  const place = placeIn(view.state.doc.toString(), at);
  if (place !== null) {
    showSpan(view, place);
  } else if (at.startsWith("#")) {
    tell(words.noPlace(at.slice(1))); // words that were sought may stand in the title alone
  }
}

/** Before scrolling there: else the lines change their heights later. */
export function parseUpTo(view: EditorView, to: number): void {
  forceParsing(view, Math.min(to + BELOW, view.state.doc.length), PARSING_MS);
}

export function showSpan(view: EditorView, { from, to }: Span): void {
  parseUpTo(view, to);
  const scroll = EditorView.scrollIntoView(from, { y: "start", yMargin: ABOVE });
  view.dispatch({ selection: { anchor: from }, effects: [setFound.of({ from, to }), scroll] });
}

/** Where a link was clicked. */
interface LinkHost {
  /** Where a note opens; by default in the main pane. */
  pane?: Pane;
  /** Shows a place in the same note. Without it, the note is opened. */
  showPlace: ((at: string) => void) | null;
  rewrite(changesIn: (text: string) => ReturnType<typeof withKey>): void;
}

function follow(view: EditorView, link: Pick<TextLink, "target" | "isWeb">, pane = paneOf(view.dom)): Promise<void> {
  const [from, visit] = [view.state.facet(note), visits[pane].value];
  // In a note's own page, a jump is a step that Back takes back.
  const isPage = visit?.place[0] === "thought" && shows(visit, from);
  return followLink(link, from, {
    pane,
    showPlace: from.within.length === 0 && !isPage && pane === paneOf(view.dom) ? (at) => showPlace(view, at) : null,
    rewrite: (changesIn) => view.dispatch({ changes: changesIn(view.state.sliceDoc()) }),
  });
}

/** Follows a link in the note `from`. */
export async function followLink({ target, isWeb }: Pick<TextLink, "target" | "isWeb">, from: NodeRef, host: LinkHost): Promise<void> {
  if (isWeb) {
    open(target, "_blank", "noopener,noreferrer");
    return;
  }
  const [name, at] = partsOf(target);
  const tag = tagOf(name);
  if (tag !== undefined) {
    go("tag", tag);
    return;
  }
  const found = await meantBy(name, from);
  if (isSameNode(from, found) && at !== "" && host.showPlace !== null) {
    host.showPlace(at);
  } else if (found !== null) {
    openNote(found, at, host.pane);
  } else if (!canEdit(from.space)) {
    tell(words.unwritten);
  } else {
    const sought = name.slice(name.indexOf("|") + 1);
    unclear.value = {
      name: decoded(sought),
      from,
      onChosen(node, isNew) {
        void attempt(async () => {
          if (!isSameNode(node, await meantBy(name, from))) {
            const meant = await linkName(node, from);
            host.rewrite((text) => withKey(text, name, meant));
          }
          openNote(node, isNew ? "!" : at, host.pane);
        });
      },
    };
  }
}

function followAtCaret(view: EditorView, pane?: Pane): boolean {
  const { doc, selection } = view.state;
  for (const side of [1, -1] as const) {
    for (let node: SyntaxNode | null = treeAtSelection(view.state).resolve(selection.main.head, side); node; node = node.parent) {
      const link = linkOf(node, doc, view.state.facet(note).isDendron);
      if (link !== null) {
        void attempt(() => follow(view, link, pane));
        return true;
      }
    }
  }
  return false;
}

/** These listen before CodeMirror, which takes each click and key in the text for writing. */
const listeners = ViewPlugin.define((view) => {
  const own = ({ target }: Event) => (target instanceof Element && target.closest(".cm-editor") === view.dom ? target : null);
  const take = (event: MouseEvent | KeyboardEvent, link: HTMLElement) => {
    const { dataset } = link;
    const wantsTab = event.ctrlKey || event.metaKey || (event instanceof MouseEvent && event.button === MIDDLE);
    event.preventDefault();
    if (wantsTab && !wantsBeside(event)) {
      // Browsers do not follow links in a text that can be edited.
      open(view.plugin(missingLinks)?.addressOf(link, view.state.facet(note)), "_blank", "noopener,noreferrer");
    } else {
      void attempt(() => follow(view, { target: dataset["target"] ?? "", isWeb: "web" in dataset }, wantsBeside(event) ? "second" : undefined));
    }
  };
  const onMouse = (event: MouseEvent) => {
    const { type, button } = event;
    // A link in which somebody writes has no role: there a plain click sets the caret.
    const isForTab = event.ctrlKey || event.metaKey || button === MIDDLE;
    const link = own(event)?.closest<HTMLElement>(isForTab ? "[data-target]" : "[role=link]");
    if (!link || (button === 0 && event.shiftKey && !isForTab)) {
      return;
    }
    if (type === "click" || (type === "auxclick" && button === MIDDLE)) {
      event.stopPropagation();
      take(event, link);
    } else if (type === "mousedown" && button <= RIGHT) {
      event.stopPropagation();
      event.preventDefault(); // the caret stays out of it, so the context menu is that of a link
    } else if (button === MIDDLE) {
      event.preventDefault(); // else Linux pastes
    }
  };
  const onKey = (event: KeyboardEvent) => {
    const link = own(event);
    if (link instanceof HTMLElement && link.matches("[role=link]")) {
      if (event.key === "Enter") {
        take(event, link);
      } else if (event.key === "Tab") {
        event.stopPropagation();
      } else if (!/^(?:Shift|ContextMenu|F10)$/.test(event.key) && !event.ctrlKey && !event.metaKey && !event.altKey) {
        event.preventDefault(); // it would write at a caret that nobody sees
        view.focus();
      }
    }
  };
  for (const type of ["mousedown", "mouseup", "click", "auxclick"] as const) {
    view.dom.addEventListener(type, onMouse, true);
  }
  view.dom.addEventListener("keydown", onKey, true);
  return {};
});

export const following = [
  listeners,
  keymap.of([
    { key: "Alt-Enter", run: (view) => followAtCaret(view) },
    { key: "Mod-Alt-Enter", run: (view) => followAtCaret(view, "second") },
  ]),
];
