// Offers an editor to the menu of its note, while it is open.

import { isolateHistory } from "@codemirror/commands";
import { unfoldAll } from "@codemirror/language";
import { ViewPlugin } from "@codemirror/view";
import { type EditorCommands, openEditors } from "../open_editors.ts";
import { note, takeFocus } from "../preview/state.ts";
import { comment, reply, resolve } from "./comment_controls.ts";
import { foldAll } from "./fold_controls.ts";
import { insertTable } from "./table_commands.ts";

export const menuCommands = ViewPlugin.define((view) => {
  const commands: EditorCommands = {
    note: view.state.facet(note),
    element: view.dom,
    foldAll: () => foldAll(view),
    unfoldAll: () => unfoldAll(view),
    insertTable() {
      insertTable(view);
      takeFocus(view, false);
    },
    comment: () => comment(view),
    reply: () => reply(view),
    resolve: () => resolve(view),
    insert(text) {
      const { to } = view.state.selection.main; // what is selected stays
      const insert = text.replace(/\r\n/g, "\n");
      view.focus();
      view.dispatch({
        changes: { from: to, insert },
        selection: { anchor: to + insert.length },
        scrollIntoView: true,
        userEvent: "input.paste",
        annotations: isolateHistory.of("full"),
      });
    },
  };
  openEditors.value = [...openEditors.peek(), commands];
  return {
    destroy() {
      openEditors.value = openEditors.peek().filter((each) => each !== commands);
    },
  };
});
