// Pastes HTML. Its plain text is there at once, so that nothing is lost if the daemon fails or the
// note is closed. The daemon's Markdown then takes its place, in the same step of undo.

import { isolateHistory } from "@codemirror/commands";
import { type EditorView, ViewPlugin, type ViewUpdate } from "@codemirror/view";
import { ask } from "../../api/client.ts";
import { busyUntil } from "../../api/idle.ts";
import { tell, tellWhenReachable } from "../../shell/notice.tsx";
import { entriesOf, loadMessages } from "../../texts/messages.ts";
import { amends } from "../history/undoing.ts";
import { words } from "../texts.ts";
import { cellText, fitted } from "./pasted_text.ts";

/** Editors of code give HTML too, but only for its colours: it has no other tags than these. */
const FORMATTING =
  /<(?!(?:html|head|meta|body|div|p|br|span|font)[\s/>])[a-z]|vertical-align:\s*su|line-through/i;
/** The daemon leaves such a picture out, so its bytes need not count towards the limit. */
const INLINE_PICTURE = /(<img\s[^<>]*?src="data:)[^"]*/gi;
const MOST_BYTES = 4 * 1024 * 1024; // the daemon's limit
const TIMEOUT_MS = 30_000;

/** Follows the ranges of the plain texts that wait for their Markdown. */
export const waitingPastes = ViewPlugin.define(() => {
  const ranges = new Set<{ from: number; to: number }>();
  return {
    ranges,
    update({ changes }: ViewUpdate) {
      for (const range of ranges) {
        changes.iterChangedRanges((from, to) => {
          if (from <= range.from && to >= range.to) {
            range.from = range.to; // it was undone or replaced
          }
        });
        range.to = changes.mapPos(range.to, -1);
        range.from = Math.min(changes.mapPos(range.from, 1), range.to);
      }
    },
    destroy: () => ranges.clear(),
  };
});

export function hasFormatting(html: string): boolean {
  return FORMATTING.test(html);
}

/** Returns Markdown and what it lacks; or null, after telling the person why there is none. */
async function converted(html: string, cell: boolean) {
  const body = html.replace(INLINE_PICTURE, "$1");
  if (new Blob([body]).size > MOST_BYTES) {
    tell(words.pastedTooLarge);
    return null;
  }
  try {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const answer = await ask("POST /v1/html-to-markdown", {
      space: null,
      query: { cell },
      body,
      signal,
    });
    await busyUntil(loadMessages());
    const remarks = entriesOf(answer, "remarks").map(([, text]) => text);
    return { markdown: answer.markdown, remarks: remarks.join(" ") };
  } catch {
    tellWhenReachable(words.pastedPlain);
    return null;
  }
}

export async function pasteHtml(view: EditorView, html: string, plain: string, isCell: boolean) {
  const { from, to } = view.state.selection.main;
  const asPaste = { userEvent: "input.paste", annotations: isolateHistory.of("full") };
  const replacement = view.state.replaceSelection(isCell ? cellText(plain) : plain);
  const paste = view.state.update(replacement, { ...asPaste, scrollIntoView: true });
  view.dispatch(paste);
  if (!paste.docChanged && plain.trim() !== "") {
    return; // the note is full, and the person was told
  }
  const range = { from: paste.changes.mapPos(from, -1), to: paste.changes.mapPos(to, 1) };
  const inserted = view.state.sliceDoc(range.from, range.to);
  const waiting = view.plugin(waitingPastes)?.ranges.add(range);
  const result = await converted(html, isCell);
  const isOpen = waiting?.delete(range);
  const { doc, selection } = view.state;
  const present = doc.sliceString(range.from, range.to);
  const isGone = present === "" && inserted !== "";
  if (result === null || isGone) {
    return;
  }
  const insert = fitted(isCell ? cellText(result.markdown) : result.markdown, plain, {
    before: doc.sliceString(doc.lineAt(range.from).from, range.from),
    after: doc.sliceString(range.to, doc.lineAt(range.to).to),
  });
  if (result.markdown !== "" && insert !== inserted) {
    const isAtEnd = selection.main.empty && selection.main.head === range.to;
    const amendment = view.state.update(
      { changes: { ...range, insert }, userEvent: "input.paste", annotations: amends.of(paste) },
      isAtEnd ? { selection: { anchor: range.from + insert.length }, sequential: true } : {},
    );
    if (!isOpen || present !== inserted || !amendment.docChanged) {
      tell(words.pastedPlain);
      return;
    }
    view.dispatch(amendment);
  }
  if (result.remarks !== "") {
    tell(result.remarks);
  }
}
