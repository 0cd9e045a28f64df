// A mark that is typed over a selection wraps it. The selection stays, so `*` twice makes it bold.

import { EditorView } from "@codemirror/view";

const CLOSING = new Map([
  ...[...'*_~=`$%"'].map((mark) => [mark, mark] as const),
  ["[", "]"],
  ["(", ")"],
]);

/** It acts before the browser does, which would drop the hidden marks and widgets in the selection. */
export const wrapping = EditorView.domEventHandlers({
  beforeinput({ inputType, data, cancelable }, view) {
    const { from, to, anchor, head, empty } = view.state.selection.main;
    const closing = CLOSING.get(data ?? "");
    if (inputType !== "insertText" || !cancelable || empty || !data || !closing) {
      return false;
    }
    view.dispatch({
      changes: [
        { from, insert: data },
        { from: to, insert: closing },
      ],
      selection: { anchor: anchor + 1, head: head + 1 },
      userEvent: "input",
    });
    return true;
  },
});
