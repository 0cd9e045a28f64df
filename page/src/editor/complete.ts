// After `[[` the editor offers thoughts and their headings, and after `#` tags. The daemon makes their edges.

import {
  type Completion,
  type CompletionContext,
  type CompletionResult,
  autocompletion,
  closeCompletion,
  completionKeymap,
  completionStatus,
  insertCompletionText,
  pickedCompletion,
} from "@codemirror/autocomplete";
import { Prec } from "@codemirror/state";
import { EditorView, type KeyBinding, keymap } from "@codemirror/view";
import { ask } from "../api/client.ts";
import type { LinkCompletion, NodeDocument } from "../api/schema.ts";
import type { NodeRef, SpaceId } from "../api/space.ts";
import { isSameTitle } from "../shell/marks.ts";
import { attempt } from "../shell/notice.tsx";
import { fileNameOf, readable, shortened } from "../shell/reading.ts";
import { readVaultNodes } from "../api/whole_vault.ts";
import { texts } from "../texts/texts.ts";
import { headingCompletions } from "./complete_headings.ts";
import { memberCompletions } from "./writing/comment_controls.ts";

const MOST = 7;
const MOST_LETTERS = 90; // of a label in a text
const MOST_SOUGHT = 200; // letters after `[[`
const NOT_IN_FILE = /[<>:"\\?*^\s]+/g;
const TAG = "tag:";

const keys: KeyBinding[] = [
  // The usual binding takes Escape also while it only looks whether there is something to offer.
  { key: "Escape", run: (view) => completionStatus(view.state) === "active" && closeCompletion(view) },
  ...completionKeymap.filter(({ key }) => key !== "Escape"),
];

/** A long name must not push its warning out of sight. */
const wrapping = EditorView.theme({ ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { whiteSpace: "normal" } });

/** Returns the completions for the text of a thought. */
export function completions(of: NodeRef, isDendron: boolean) {
  const override = [
    (context: CompletionContext) => thoughts(context, of, isDendron),
    (context: CompletionContext) => headingCompletions(context, of, isDendron),
    (context: CompletionContext) => tagNames(context, of.space),
    memberCompletions,
  ];
  return [autocompletion({ icons: false, defaultKeymap: false, override }), Prec.highest(keymap.of(keys)), wrapping];
}

async function thoughts(context: CompletionContext, { space, key }: NodeRef, isDendron: boolean): Promise<CompletionResult | null> {
  const written = context.matchBefore(/\[\[[^[\]\n|#]*$/);
  if (written === null || written.text.length > MOST_SOUGHT) {
    return null;
  }
  const wanted = written.text.slice(2).trim();
  const query = { q: wanted, limit: MOST };
  const found = await ask("GET /v1/nodes/{key}/completions", { space, path: { key }, query }).catch(() => null);
  if (found === null) {
    return null; // the daemon is away, and the page says so
  }
  const shared = found.elsewhere ?? [];
  const unshared = found.unshared ?? [];
  const isNamed = ({ node, name }: LinkCompletion) => isSameTitle(node.label, wanted) || isSameTitle(name, wanted);
  // A link to a shared note has a placeholder here.
  const own = found.items.filter(({ node }) => node.type !== "placeholder" || ![...shared, ...unshared].some(({ name }) => isSameTitle(node.label, name)));
  const items = [...shared.filter(isNamed), ...own, ...shared.filter((each) => !isNamed(each))];
  const line = context.state.doc.lineAt(written.from).text;
  const isEmbed = context.state.sliceDoc(written.from - 1, written.from) === "!";
  const bar = line.startsWith("|") ? "\\|" : "|"; // in a table a bar ends the cell
  const linkTo = (name: string, shown: string) =>
    isEmbed || name === shown ? `[[${name}]]` : `[[${(isDendron ? [shown, name] : [name, shown]).join(bar)}]]`;
  const options = items.map((item): Completion => {
    const { node, name } = item;
    const folder = shared.includes(item) ? texts.tree.shared : node.source?.item.split("/").slice(0, -1).join("/");
    return { ...option(nameOf(node), linkTo(name, nameOf(node))), ...(folder && { detail: folder }) };
  });
  const isTaken = items.some((each) => each.node.type !== "placeholder" && isNamed(each));
  if (wanted !== "" && !isTaken) {
    const name = wanted.replace(NOT_IN_FILE, " ").trim() || wanted;
    const make = () => ask("POST /v1/thoughts", { space, body: { text: wanted } });
    options.push(option(texts.thought.newNamed(wanted), linkTo(name, wanted), make));
  }
  // Enter takes the first option, which must not give the members a private name that nobody typed.
  for (const item of unshared) {
    const offer = { ...option(nameOf(item.node), `[[${item.name}]]`), detail: texts.tree.cannotFollow };
    isSameTitle(item.name, wanted) && !isTaken ? options.unshift(offer) : options.push(offer);
  }
  return { from: written.from, filter: false, options };
}

async function tagNames(context: CompletionContext, space: SpaceId): Promise<CompletionResult | null> {
  const written = context.matchBefore(/(?<![\p{L}\p{N}_&/])#[\p{L}_][\p{L}\p{N}_/-]*$/u);
  if (written === null || context.matchBefore(/\[\[[^[\]\n]*$/)) {
    return null; // in a link it begins a heading
  }
  const wanted = written.text.slice(1).toLowerCase();
  const tags = await readVaultNodes({ prefix: TAG + wanted, limit: MOST });
  const namesOf = (nodes: NodeDocument[]) => nodes.map((node) => node.key.slice(TAG.length));
  // In a shared text, the tags that its members do not know come last.
  const names = new Set([...namesOf(tags.filter((tag) => space === null || tag.space === space)), wanted, ...namesOf(tags)]);
  return {
    from: written.from,
    filter: false,
    options: [...names].map((name) => option(`#${name}`, `#${name}`)),
  };
}

function option(label: string, text: string, onPick?: () => Promise<unknown>): Completion {
  return {
    label,
    apply(view, completion, from, to) {
      const isClosed = text.endsWith("]]") && view.state.sliceDoc(to, to + 2) === "]]";
      view.dispatch({
        ...insertCompletionText(view.state, text, from, isClosed ? to + 2 : to),
        annotations: pickedCompletion.of(completion),
      });
      void attempt(() => onPick?.());
    },
  };
}

/** Returns a label without what would end the link early. */
function nameOf(node: NodeDocument): string {
  return shortened(readable(fileNameOf(node) ?? node.label).replace(/[[\]|]+/g, " "), MOST_LETTERS) || texts.common.unnamed;
}
