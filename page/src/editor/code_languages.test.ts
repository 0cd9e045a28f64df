import assert from "node:assert/strict";
import { test } from "node:test";
import { Language, ensureSyntaxTree } from "@codemirror/language";
import { EditorState, type StateField } from "@codemirror/state";
import { language } from "./markdown_language.ts";

/** What CodeMirror's parser waits for. The view takes it away after each pause. */
type Parsing = StateField<{ context: { scheduleOn: Promise<unknown> | null } }>;

test("code gets its colours, however often the parser pauses", async () => {
  const before = "Water runs.\n\n".repeat(400); // more than a new state parses
  const state = EditorState.create({ doc: `${before}\`\`\`python\ndef f(): pass\n\`\`\`\n\nEnd\n`, extensions: language });
  const { context } = state.field((Language as unknown as { state: Parsing }).state);
  const step = () => ensureSyntaxTree(state, state.doc.length, -1);

  while (step() === null) {
    context.scheduleOn = null;
  }

  assert.ok(context.scheduleOn, "the parse has ended, and nothing would begin it anew");
  await context.scheduleOn;
  const tree = ensureSyntaxTree(state, state.doc.length, Infinity);
  assert.equal(tree?.resolveInner(before.length + "```python\nd".length).name, "keyword");
});
