// What is pasted or dropped into a text: files land at the caret, and HTML becomes Markdown.

import { pasteURLAsLink } from "@codemirror/lang-markdown";
import { EditorState } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { send } from "../../api/client.ts";
import type { NodeRef } from "../../api/space.ts";
import { tell } from "../../shell/notice.tsx";
import { save } from "../../shell/saving.tsx";
import { embedsOf, uniquelyNamed, waysToShow } from "../file.ts";
import { onTheirWay } from "../preview/embedded.ts";
import { note } from "../preview/state.ts";
import { words } from "../texts.ts";
import { around } from "./commands.ts";
import { hasFormatting, pasteHtml, waitingPastes } from "./pasted_html.ts";
import { cellText } from "./pasted_text.ts";
import { isInCell } from "./table_commands.ts";

const LONGEST_TEXT = 4 * 1024 * 1024; // the daemon takes so many bytes, and a character has at least one

/** Attaches files to a note in the background. Returns the Markdown that embeds them. */
export function storeFiles({ space, key }: NodeRef, title: () => string, files: readonly File[]): string {
  const named = files.map(uniquelyNamed);
  for (const file of named) {
    const { name } = file;
    if (waysToShow(file.type) === "picture") {
      onTheirWay.set(name, file);
    }
    void save({ title: title(), text: name, file }, async () => {
      await send("POST /v1/nodes/{key}/files", { space, path: { key }, query: { name }, body: file });
      onTheirWay.delete(name);
    });
  }
  return embedsOf(named);
}

function insertFiles(view: EditorView, files: readonly File[]): void {
  const shown = view.state.facet(note);
  // The caret goes into the next line, so that the picture is seen, and not its name.
  const text = storeFiles(shown, shown.title, files) + (around(view.state, /^Table$/) ? " " : "\n");
  view.dispatch(view.state.replaceSelection(text), { userEvent: "input.paste", scrollIntoView: true });
}

const handlers = EditorView.domEventHandlers({
  paste({ clipboardData: given }, view) {
    const html = given?.getData("text/html") ?? "";
    const plain = given?.getData("text/plain").replace(/\r\n?/g, "\n") ?? "";
    const files = [...(given?.files ?? [])];
    // Office programs give a picture of the copied text along with it.
    if (files.length > 0 && (html === "" || plain === "")) {
      insertFiles(view, files);
      return true;
    }
    const isCell = isInCell(view.state);
    if (hasFormatting(html) && around(view.state, /Code|Formula/) === null) {
      void pasteHtml(view, html, plain, isCell);
      return true;
    }
    if (isCell && plain !== "") {
      view.dispatch(view.state.replaceSelection(cellText(plain)), { userEvent: "input.paste", scrollIntoView: true });
    }
    return isCell;
  },
  drop(event, view) {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length > 0) {
      view.focus();
      view.dispatch({ selection: { anchor: view.posAtCoords({ x: event.clientX, y: event.clientY }, false) } });
      insertFiles(view, files);
    }
    return files.length > 0;
  },
});

const limit = EditorState.transactionFilter.of((transaction) => {
  const { length, newLength } = transaction.changes;
  if (transaction.isUserEvent("input") && newLength > Math.max(length, LONGEST_TEXT)) {
    tell(words.tooLong);
    return [];
  }
  return transaction;
});

export const pasting = [limit, pasteURLAsLink, handlers, waitingPastes];
