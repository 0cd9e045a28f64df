// A text as it is meant, while its bytes stay as they are.

import { languageDataProp, syntaxHighlighting } from "@codemirror/language";
import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import { look } from "../look.ts";
import { language } from "../markdown_language.ts";
import { blocks } from "./blocks.ts";
import { busyWhileDrawing } from "./drawing.ts";
import { editedTable } from "./edited_table.ts";
import { embeddedLook } from "./embedded.ts";
import { folds } from "./folding.ts";
import { following } from "./following.ts";
import { lines } from "./lines.ts";
import { missingLinks } from "./missing_links.ts";
import { previewState } from "./state.ts";

/** It needs `note`, and the styles of `preview.css` in its root. */
export function preview(): Extension {
  return [
    language,
    syntaxHighlighting({ style: classHighlighter.style, scope: (top) => top.prop(languageDataProp) !== language.data }),
    EditorView.lineWrapping,
    EditorView.perLineTextDirection.of(true),
    previewState,
    folds,
    blocks,
    editedTable,
    lines,
    following,
    missingLinks,
    busyWhileDrawing,
    embeddedLook.of(preview),
    look,
  ];
}
