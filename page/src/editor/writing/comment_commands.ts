// Writes, answers and resolves comments: `> [!comment]` callouts with one list item for each reply.

import { isolateHistory } from "@codemirror/commands";
import type { EditorState, StateCommand, Transaction } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";
import { oneLine } from "../../api/published_text.ts";
import { readable, shortened } from "../../shell/reading.ts";
import { opensComment, withBlankLine } from "../comment_callouts.ts";
import { treeAtSelection, treeUpTo } from "../parsed.ts";

const MOST_QUOTED = 80; // letters
/** The characters that can begin Markdown, HTML or a mention within a line. */
const MARKUP =
  /[\\`*[\]<$~^|#@]|&(?=#?\w+;)|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|([%=:{])(?=\1)|(?<=%)%|(?<==)=|:(?=\/\/)/gu;
/** What the editor hides, or what is hidden from outsiders. */
const UNQUOTED = /Mark$|^(?:TaskMarker|BlockName|Aside|Comment|HTMLTag|LinkTitle|TableDelimiter)$/;
const ENDS_QUOTE = /^\s*(?:$|(?:[-*+]|\d{1,9}[.)]|#{1,6})\s)/;

/** Returns a name or a quote as one line of Markdown that shows just these characters. */
export function escaped(text: string): string {
  return oneLine(text).replace(MARKUP, "\\$&");
}

export function isComment(state: EditorState, { name, from }: SyntaxNode): boolean {
  return name === "Blockquote" && opensComment(state.sliceDoc(from, state.doc.lineAt(from).to));
}

/** Returns the comment in whose lines the caret is. */
export function commentAtCaret(state: EditorState): SyntaxNode | undefined {
  const { to } = state.doc.lineAt(state.selection.main.head);
  return nodesAround(state, to).find((node) => isComment(state, node));
}

/** Begins a comment below the selected paragraph. In a comment, it begins a reply. */
export function addComment(name: string, day = new Date()): StateCommand {
  return (target) => {
    const { state, dispatch } = target;
    if (commentAtCaret(state) !== undefined) {
      return addReply(name, day)(target);
    }
    const block = selectedBlock(state);
    const indent = block?.parent?.name === "ListItem" ? indentIn(state, block.parent) : "";
    const quote = escaped(shortened(selectedWords(state), MOST_QUOTED));
    const title = `${indent}> [!comment]${quote && ` “${quote}”`}`;
    const at = block ? endOfAttached(state, block) : state.selection.main.to;
    const above = state.doc.lineAt(at).text.trim() === "" ? "\n" : "\n\n";
    const added = itemBelow(state, at, `${above}${title}\n${indent}> ${itemOf(name, day)}`);
    // In a code block that is never closed it would be code, which outsiders get.
    if (commentAtCaret(added.state) === undefined) {
      return false;
    }
    dispatch(added);
    return true;
  };
}

export function addReply(name: string, day = new Date()): StateCommand {
  return ({ state, dispatch }) => {
    const comment = commentAtCaret(state);
    if (comment !== undefined) {
      const before = state.sliceDoc(state.doc.lineAt(comment.from).from, comment.from);
      const item = `\n${before.replace(/[^\t>]/g, " ")}> ${itemOf(name, day)}`;
      dispatch(itemBelow(state, comment.to, item, true));
    }
    return comment !== undefined;
  };
}

/** Deletes the comment at the caret. */
export const resolveComment: StateCommand = ({ state, dispatch }) => {
  const comment = commentAtCaret(state);
  if (comment !== undefined) {
    const { doc } = state;
    const changes = withBlankLine(
      doc,
      doc.lineAt(comment.from).number,
      doc.lineAt(comment.to).number,
    );
    const selection = { anchor: Math.max(0, changes.from - Number(changes.to < doc.length)) };
    const annotations = isolateHistory.of("full");
    dispatch(state.update({ changes, selection, annotations, userEvent: "delete" }));
  }
  return comment !== undefined;
};

function itemOf(name: string, day: Date): string {
  const date = [day.getFullYear(), day.getMonth() + 1, day.getDate()]
    .map((part) => String(part).padStart(2, "0"))
    .join("-");
  return `- **${escaped(name)}** (${date}): `;
}

/** Adds `lines` below the line at `at`, with the caret at their end. */
function itemBelow(state: EditorState, at: number, lines: string, isReply = false): Transaction {
  const { doc } = state;
  const line = doc.lineAt(at);
  const from = line.to - Number(line.text.endsWith("\r"));
  const below = line.number < doc.lines ? doc.line(line.number + 1).text : "";
  // Without a blank line, the text below would continue the comment.
  const insert = isReply || ENDS_QUOTE.test(below) ? lines : `${lines}\n`;
  return state.update({
    changes: { from, insert },
    selection: { anchor: from + lines.length },
    annotations: isolateHistory.of("before"),
    scrollIntoView: true,
    userEvent: "input",
  });
}

/** Returns the nodes that reach a position from before it, the innermost first. */
function nodesAround(state: EditorState, at: number): SyntaxNode[] {
  // A comment, and those after a block, may end far below the selection.
  const nodes = [treeUpTo(state, state.doc.length).resolve(at, -1)];
  for (let node = nodes[0]?.parent; node; node = node.parent) {
    nodes.push(node);
  }
  return nodes;
}

/** Returns the last selected block of the text or of a list item. A quote or a table counts as one. */
function selectedBlock(state: EditorState): SyntaxNode | undefined {
  const { from, to } = state.selection.main;
  // A selection of whole lines ends at the start of the next one.
  const line = state.doc.lineAt(from + state.sliceDoc(from, to).trimEnd().length);
  const nodes = nodesAround(state, line.from + line.text.trimEnd().length);
  return (
    nodes.findLast(({ name }) => name === "Blockquote") ??
    nodes.find(({ parent }) => parent?.name === "ListItem" || parent?.name === "Document")
  );
}

/** Returns the end of a block with its earlier comments, and with a block id, which must stay next to it. */
function endOfAttached(state: EditorState, block: SyntaxNode): number {
  let last = block;
  for (let next = last.nextSibling; next !== null; next = next.nextSibling) {
    const isBlockId = next.firstChild?.name === "BlockName" && next.firstChild.from === next.from;
    if (!isBlockId && !isComment(state, next)) {
      break;
    }
    last = next;
  }
  return last.to;
}

/** Returns the indentation of the content of a list item. */
function indentIn(state: EditorState, item: SyntaxNode): string {
  const line = state.doc.lineAt(item.from);
  const end = (item.firstChild?.to ?? item.from) - line.from;
  const [gap = " "] = /^(?: {1,4}(?! )|\t)/.exec(line.text.slice(end)) ?? [];
  return line.text.slice(0, end).replace(/\S/g, " ") + gap;
}

/** Returns the selection as it is read, without its marks. */
function selectedWords(state: EditorState): string {
  const { from, to } = state.selection.main;
  let [words, at] = ["", from];
  treeAtSelection(state).iterate({
    from,
    to,
    enter({ name, from: start, to: end, node }) {
      const isAddress = name === "URL" && /^(?:Link|Image)$/.test(node.parent?.name ?? "");
      if (name === "Escape" || isAddress || UNQUOTED.test(name)) {
        words += state.sliceDoc(at, Math.max(at, start));
        at = Math.min(to, Math.max(at, name === "Escape" ? start + 1 : end));
      }
    },
  });
  return readable(words + state.sliceDoc(at, to));
}
