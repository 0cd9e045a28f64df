// The key and the buttons for comments, and the members that `@` completes.

import type { CompletionContext, CompletionResult } from "@codemirror/autocomplete";
import { syntaxTree } from "@codemirror/language";
import type { EditorState, Range, StateCommand } from "@codemirror/state";
import { type Command, Decoration, EditorView, keymap, WidgetType } from "@codemirror/view";
import { spaceWith } from "../../api/spaces.ts";
import { tell } from "../../shell/notice.tsx";
import { texts } from "../../texts/texts.ts";
import { element } from "../../viewers/elements.ts";
import { calloutOf } from "../preview/callouts.ts";
import { isFolded } from "../preview/folding.ts";
import { note, takeFocus } from "../preview/state.ts";
import { around } from "./commands.ts";
import { addComment, addReply, escaped, isComment, resolveComment } from "./comment_commands.ts";

const words = texts.comments;
const TAKES_NO_MENTION = /^(?:InlineCode|FencedCode|CodeBlock|Formula\w*|Thought|URL)$/;

/** Returns the person's name in the note's space; null in the personal one. */
function nameIn(state: EditorState): string | null {
  return spaceWith(state.facet(note).space)?.me ?? null;
}

/** Runs a command with the focus in the text, and says so if it does not apply. */
function run(view: EditorView, command: StateCommand, refusal: string): true {
  takeFocus(view, false);
  if (!command(view)) {
    tell(refusal);
  }
  return true;
}

function signed(commandOf: (name: string) => StateCommand, refusal: string): Command {
  return (view) => {
    const name = nameIn(view.state);
    return name !== null && !view.state.readOnly && run(view, commandOf(name), refusal);
  };
}

export const comment = signed(addComment, words.notHere);
export const reply = signed(addReply, words.noneAtCursor);
export const resolve: Command = (view) => run(view, resolveComment, words.noneAtCursor);

/** The buttons at the end of a comment. */
class Buttons extends WidgetType {
  constructor(private readonly canReply: boolean) {
    super();
  }

  override eq(other: Buttons): boolean {
    return other.canReply === this.canReply;
  }

  toDOM(view: EditorView): HTMLElement {
    const buttonFor = (name: string, command: Command) => {
      const button = Object.assign(element("button", "", name), { type: "button" });
      button.onmousedown = (event) => event.preventDefault(); // marks that appear would move it
      button.onclick = () => {
        view.dispatch({ selection: { anchor: view.posAtDOM(shown) } });
        command(view);
      };
      return button;
    };
    const shown = element(
      "span",
      "comment-buttons",
      this.canReply ? buttonFor(words.reply, reply) : "",
      buttonFor(words.resolve, resolve),
    );
    return shown;
  }
}

function buttonsOf({ state, viewport }: EditorView) {
  // After the cursors of others, whose side is 1.
  const buttons = Decoration.widget({ widget: new Buttons(nameIn(state) !== null), side: 2 });
  const ranges: Range<Decoration>[] = [];
  syntaxTree(state).iterate({
    ...viewport,
    enter({ node, type }) {
      if (!isComment(state, node)) {
        return type.is("Block") && !type.is("LeafBlock");
      }
      const callout = calloutOf(state.sliceDoc(node.from, state.doc.lineAt(node.from).to));
      if (callout === null || !isFolded(state, node, callout)) {
        ranges.push(buttons.range(state.doc.lineAt(node.to).to));
      }
      return false;
    },
  });
  return Decoration.set(ranges);
}

/** Offers the other members of the note's space after `@`. */
export function memberCompletions(context: CompletionContext): CompletionResult | null {
  const { state } = context;
  const written = context.matchBefore(/(?<![\p{L}\p{N}_\\/[])@(?:[^\s@][^@]*)?$/u);
  if (written === null || around(state, TAKES_NO_MENTION) !== null) {
    return null;
  }
  const wanted = written.text.slice(1).toLowerCase();
  const options = (spaceWith(state.facet(note).space)?.members ?? [])
    .filter(({ name, is_me }) => !is_me && ` ${name.toLowerCase()}`.includes(` ${wanted}`))
    .map(({ name }) => ({ label: `@${name}`, apply: `@${escaped(name)}` }));
  return { from: written.from, filter: false, options };
}

/** Only for a text that the person may change. */
export const commentControls = [
  EditorView.decorations.of(buttonsOf),
  keymap.of([{ key: "Mod-Shift-m", run: comment }]),
];
