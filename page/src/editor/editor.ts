// The editor of a text: CodeMirror and Yjs. It is loaded when a text is opened.
//
// It lives in a shadow root: the page's policy refuses the `<style>` with which
// CodeMirror styles a document, but not the style sheets that it makes for a root.

import { startCompletion } from "@codemirror/autocomplete";
import { EditorState, Text } from "@codemirror/state";
import { type Command, EditorView, drawSelection, dropCursor, placeholder, tooltips } from "@codemirror/view";
import { yCollab, ySyncAnnotation } from "y-codemirror.next";
import { abilities } from "../api/abilities.ts";
import { ask } from "../api/client.ts";
import { type VaultNode, referenceTo } from "../api/space.ts";
import { type Pane, type Visit, activePane, paneOf } from "../shell/panes.ts";
import { hasKeys } from "../shell/written_ahead.ts";
import { canEdit, spaceWith } from "../api/spaces.ts";
import { texts } from "../texts/texts.ts";
import { completions } from "./complete.ts";
import type { FileOfNode } from "./file.ts";
import viewerStyles from "../viewers/viewers.css" with { type: "text" };
import { cursors } from "./cursors.ts";
import { borrowHistory } from "./history/kept_histories.ts";
import { keepPosition, returnTo } from "./history/positions.ts";
import { UndoHistory } from "./history/undo_history.ts";
import { undoing } from "./history/undoing.ts";
import htmlStyles from "./html/html.css" with { type: "text" };
import { openKeptText } from "./kept_text.ts";
import { type LiveText, type Opening, openText } from "./live_text.ts";
import { adopt, sheetOf } from "./look.ts";
import { type OutlineEntry, followOutline } from "./outline.ts";
import { followers } from "./parsed.ts";
import { showPlace } from "./preview/following.ts";
import { middleClick } from "./preview/middle_click.ts";
import { viewerOf } from "./preview/nested.ts";
import styles from "./preview/preview.css" with { type: "text" };
import { preview } from "./preview/preview.ts";
import { found, note, takeFocus } from "./preview/state.ts";
import { type Printer, printerOf } from "./rendering/printing.ts";
import { wholeCharacters } from "./whole_characters.ts";
import { makeNoteLink, moveEntries, toggleList, toggleTask } from "./writing/commands.ts";
import { comment, commentControls } from "./writing/comment_controls.ts";
import { keys } from "./writing/keys.ts";
import { lineEnds } from "./writing/line_ends.ts";
import { pasting } from "./writing/pasting.ts";
import { wrapping } from "./writing/wrapping.ts";

export { ENDS } from "./live_text.ts";

export interface OpenEditor {
  /** Leads to a place in the text: `#Heading`, `#^block`, `?words`, or `!` for writing at its end. */
  show(at: string): void;
  /** Returns to the scroll position and the caret at which a visit ended; false for a new visit. */
  returnTo(visit: Visit): boolean;
  /** Keeps them when this visit ends. Returns how to stop this. */
  keepPosition(visit: Visit, pane: Pane): () => void;
  /** Takes what is typed from now on, and shows no marks before that. */
  takeFocus(): void;
  /** Writes at the caret. */
  type(letters: string): void;
  run(command: TouchCommand): void;
  focus(): void;
  hasFocus(): boolean;
  showCaret(): void;
  /** Tells of the headings, until `signal` ends. */
  followOutline(listener: (entries: OutlineEntry[]) => void, signal: AbortSignal): void;
  /** Makes the browser print this text in place of the page, until `signal` ends. */
  printer(node: () => VaultNode, signal: AbortSignal): Printer;
}

const TOUCH_COMMANDS = {
  task: toggleTask,
  list: toggleList,
  link: (view) => makeNoteLink(view) && startCompletion(view),
  outdent: moveEntries(false),
  indent: moveEntries(true),
  comment,
} satisfies Record<string, Command>;

export type TouchCommand = keyof typeof TOUCH_COMMANDS;

/** Commands can ignore `readOnly`, so only changes that come from the daemon pass. */
const readOnly = [
  EditorState.readOnly.of(true),
  EditorView.editable.of(false),
  EditorState.transactionFilter.of((change) => (change.docChanged && !change.annotation(ySyncAnnotation) ? [] : change)),
];

const sheet = sheetOf(styles + htmlStyles + viewerStyles);

function rootOf(host: HTMLElement): ShadowRoot {
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  adopt(root, sheet);
  return root;
}

/** Shows a PDF or a canvas in `host`, until `signal` ends. */
export async function openViewer(host: HTMLElement, node: VaultNode, file: FileOfNode, at: string, signal: AbortSignal): Promise<void> {
  const root = rootOf(host);
  const viewer = await viewerOf(file, at, { node, within: [referenceTo(node)], look: preview(), root, signal });
  if (!signal.aborted) {
    root.replaceChildren(viewer);
  }
}

/** Shows a text in `host` as soon as it is complete, until it is left; throws a `Problem`. */
export async function openEditor(host: HTMLElement, opening: Opening): Promise<OpenEditor | null> {
  const { space, signal } = opening;
  const [live, devices] = abilities.outbox
    ? [await openKeptText(opening, abilities.outbox), null]
    : await Promise.all([openText(opening), ask("GET /v1/devices", { space, signal })]);
  if (live === null || signal.aborted) {
    return null;
  }
  live.awareness.setLocalStateField("user", { name: spaceWith(space)?.me ?? devices?.items.find((device) => device.is_this)?.name ?? "" });
  return editorOf(host, live, opening, borrowHistory(opening, Text.of(live.text.toString().split("\n")), signal));
}

/** Shows a text that is there already. Without a history, undo ends with the editor. */
export function editorOf(host: HTMLElement, live: LiveText, opening: Omit<Opening, "onEnd">, history?: UndoHistory): OpenEditor {
  const root = rootOf(host);
  const view = new EditorView({ state: stateOf(live, opening, history), parent: root, root });
  opening.signal.addEventListener("abort", () => view.destroy());
  return {
    show: (at) => showPlace(view, at),
    returnTo: (visit) => returnTo(view, visit, hasKeys() && paneOf(host) === activePane.peek()),
    keepPosition: (visit, pane) => keepPosition(view, visit, pane),
    takeFocus: () => {
      const { doc, selection } = view.state;
      if (selection.main.head === 0 && view.state.field(found) === null && doc.lines > 1 && /^#+ /.test(doc.line(1).text)) {
        view.dispatch({ selection: { anchor: doc.line(2).from } }); // a letter before its marks would end the heading
      }
      takeFocus(view, hasKeys());
    },
    type: (letters) => view.dispatch(view.state.replaceSelection(letters), { userEvent: "input.type" }),
    run: (command) => void TOUCH_COMMANDS[command](view),
    focus: () => view.focus(),
    hasFocus: () => root.activeElement === view.contentDOM,
    showCaret: () => view.dispatch({ scrollIntoView: true }),
    followOutline: (listener, until) => followOutline(view, host.closest(".sheet-content") ?? host, listener, until),
    printer: (node, until) => printerOf(view, node, until),
  };
}

function stateOf({ text, awareness }: LiveText, { space, key, title, isDendron, isReadOnly }: Omit<Opening, "onEnd">, history?: UndoHistory): EditorState {
  return EditorState.create({
    doc: text.toString(),
    extensions: [
      note.of({ space, key, title, within: [], isDendron }),
      preview(),
      keys,
      followers,
      EditorView.contentAttributes.of({ "aria-label": texts.thought.text, spellcheck: "true", dir: "auto" }),
      drawSelection(),
      dropCursor(),
      canEdit(space) && !isReadOnly ? [placeholder(texts.thought.noText), pasting, wrapping, commentControls] : readOnly,
      lineEnds,
      wholeCharacters,
      middleClick,
      undoing(history ?? new UndoHistory(Text.of(text.toString().split("\n"))), history !== undefined),
      yCollab(text, null, { undoManager: false }),
      cursors(text, awareness, spaceWith(space)?.me ?? null),
      completions({ space, key }, isDendron),
      tooltips({ tooltipSpace: spaceOf }),
    ],
  });
}

/** Returns where lists may open: as wide as the text, so that they do not hang over the sheet, and above a keyboard. */
function spaceOf({ dom }: EditorView) {
  const { left, right } = dom.getBoundingClientRect();
  const bottom = document.querySelector(".touch-bar")?.getBoundingClientRect().top ?? innerHeight;
  return { left, right, top: 0, bottom };
}
