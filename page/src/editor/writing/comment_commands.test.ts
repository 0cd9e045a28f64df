import "../../texts/load_for_tests.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import { EditorState, type StateCommand } from "@codemirror/state";
import { language, parser } from "../markdown_language.ts";
import { withoutComments } from "../rendering/comments.ts";
import { addComment, addReply, escaped, resolveComment } from "./comment_commands.ts";
import { lineEnds } from "./line_ends.ts";

const DAY = new Date(2027, 0, 8, 23, 59);
const [comment, reply] = [addComment("Ana", DAY), addReply("Ana", DAY)];
const ITEM = "> - **Ana** (2027-01-08): ‹";
const OLD = "> [!comment]\n> - **Ben**: Why?";

/** Returns a text after a command. `‹` and `›` hold the selection; `‹` alone is the caret. */
function after(command: StateCommand, written: string): string {
  const anchor = written.indexOf("‹");
  const selection = { anchor, head: Math.max(anchor, written.indexOf("›") - 1) };
  let state = EditorState.create({
    doc: bare(written),
    selection,
    extensions: [language, lineEnds],
  });
  command({
    state,
    dispatch(transaction) {
      state = transaction.state;
    },
  });
  const { head } = state.selection.main;
  return `${state.sliceDoc(0, head)}‹${state.sliceDoc(head)}`;
}

function bare(written: string): string {
  return written.replace(/[‹›]/g, "");
}

const PLACES: [written: string, commented: string][] = [
  ["a ‹b› c\nd\n\ne", `a b c\nd\n\n> [!comment] “b”\n${ITEM}\n\ne`],
  ["a‹", `a\n\n> [!comment]\n${ITEM}`],
  ["‹a\n\n›b", `a\n\n> [!comment] “a”\n${ITEM}\n\nb`],
  ["‹a›\r\n\r\nb", `a\r\n\r\n> [!comment] “a”\r\n${ITEM}\r\n\r\nb`],
  ["- [ ] ‹a›\n- b", `- [ ] a\n\n  > [!comment] “a”\n  ${ITEM}\n- b`],
  ["1. a\n\t- ‹b›\n\t\t- c", `1. a\n\t- b\n\n\t  > [!comment] “b”\n\t  ${ITEM}\n\t\t- c`],
  ["> - ‹a›\n> - b\n", `> - a\n> - b\n\n> [!comment] “a”\n${ITEM}\n`],
  ["```\n‹a›\n```\n", `\`\`\`\na\n\`\`\`\n\n> [!comment] “a”\n${ITEM}\n`],
  ["|‹a›|\n|-|\n\n^id\n", `|a|\n|-|\n\n^id\n\n> [!comment] “a”\n${ITEM}\n`],
];

test("a comment goes below the block, and resolving it gives the text back", () => {
  for (const [written, commented] of PLACES) {
    assert.equal(after(comment, written), commented);
    assert.equal(bare(after(resolveComment, commented)), bare(written));
    assert.equal(withoutComments(bare(commented)), bare(written));
  }
});

test("a comment joins neither the text below it nor an earlier comment", () => {
  assert.equal(after(comment, "# ‹a›\nb"), `# a\n\n> [!comment] “a”\n${ITEM}\n\nb`);
  assert.equal(after(comment, `‹a\n\n${OLD}`), `a\n\n${OLD}\n\n> [!comment]\n${ITEM}`);
  assert.equal(after(comment, "a\n‹\nb"), `a\n\n> [!comment]\n${ITEM}\n\nb`);
});

test("no comment is written into code that never ends", () => {
  assert.equal(after(comment, "```\na‹"), "```\na‹");
});

test("a reply is the last item, also of what was typed by hand", () => {
  assert.equal(after(reply, `‹${OLD}\n\nb`), `${OLD}\n${ITEM}\n\nb`);
  assert.equal(after(comment, `${OLD}‹`), `${OLD}\n${ITEM}`);
  assert.equal(after(reply, ">[!Comment]-‹\n>a\nb"), `>[!Comment]-\n>a\nb\n${ITEM}`);
  assert.equal(after(reply, "> - > [!comment]‹\n>\n> a"), `> - > [!comment]\n>   ${ITEM}\n>\n> a`);
});

test("another callout is neither answered nor resolved", () => {
  for (const written of ["> [!note]‹ a", `${OLD}\n‹\nb`, "```\n> [!comment]‹\n```"]) {
    assert.equal(after(reply, written), written);
    assert.equal(after(resolveComment, written), written);
  }
});

test("the quote has the words as they are read", () => {
  const titleFor = (written: string) => /“(.*)”/.exec(after(comment, written))?.[1];
  assert.equal(titleFor("‹**a** [b](https://c.invalid)\n[[d|e]] \\* 5 %›"), "a b e \\* 5 %");
  assert.equal(titleFor("**a ‹b** `c›d`"), "b c");
  assert.equal(titleFor(`‹${"word ".repeat(40)}›`), `${"word ".repeat(15)}word…`);
});

test("a name or a quote stays text", () => {
  assert.equal(escaped("Anne-Marie O'Neil & snake_case"), "Anne-Marie O'Neil & snake_case");
  const markup = "<b>a</b> **b** _c_ `d` [e](f) ![[g]] #h $i$ %%j%% ===k=== ~~l~~ &amp; \\\n> ^m";
  const names = new Set<string>();
  parser.parse(escaped(markup)).iterate({ enter: ({ name }) => void names.add(name) });
  assert.deepEqual([...names], ["Document", "Paragraph", "Escape"]);
  assert.equal(escaped(markup).replace(/\\(.)/g, "$1"), markup.replace("\n", " "));
});
