// After `[[Note#` the editor offers the headings of that note, and after `[[#` its own.

import type { CompletionContext, CompletionResult } from "@codemirror/autocomplete";
import { meantBy } from "../actions/linking.ts";
import { ask } from "../api/client.ts";
import { isSameNode, located, type NodeRef } from "../api/space.ts";
import { bare, headingLinks, headingsIn } from "./headings.ts";
import { parser } from "./markdown_language.ts";

const LINK = /\[\[(?:[^[\]\n|#]*\|)?([^[\]\n|#]*)#([^[\]\n|^]*)$/;

/** `isDendron`: there the note comes after the bar. Elsewhere the words of the link do. */
export async function headingCompletions(
  context: CompletionContext,
  of: NodeRef,
  isDendron: boolean,
): Promise<CompletionResult | null> {
  const written = context.matchBefore(LINK);
  const [, name = "", typed = ""] = LINK.exec(written?.text ?? "") ?? [];
  if (written === null || (written.text.includes("|") && !isDendron)) {
    return null;
  }
  const text = await textOf(name, of, context).catch(() => ""); // the page says if the daemon is away
  const all = headingLinks(headingsIn(parser.parse(text), (from, to) => text.slice(from, to)));
  const from = context.pos - typed.length;
  const result = (sought: string): CompletionResult => ({
    from,
    filter: false,
    options: all
      .filter(({ link }) => sought.split(/[\s#]/).every((word) => bare(link).includes(bare(word))))
      .map(({ heading, link }) => ({
        label: link,
        detail: `H${heading.level}`,
        apply(view, _, start, end) {
          // A link that has its end or its words already keeps them.
          const after = view.state.sliceDoc(end, end + 2);
          const insert = /^\\?\|/.test(after) ? link : `${link}]]`;
          const changes = { from: start, to: after === "]]" ? end + 2 : end, insert };
          const selection = { anchor: start + insert.length };
          view.dispatch({ changes, selection, userEvent: "input.complete" });
        },
      })),
    // Further letters need no request.
    update(_, start, end, { state }) {
      const now = state.sliceDoc(start, end);
      return start === from && !/[[\]\n|^]/.test(now) ? result(now) : null;
    },
  });
  return result(typed);
}

async function textOf(name: string, from: NodeRef, { state }: CompletionContext): Promise<string> {
  const meant = await meantBy(name, from);
  if (isSameNode(from, meant)) {
    return state.sliceDoc();
  }
  return meant === null ? "" : ask("GET /v1/nodes/{key}/body", located(meant));
}
