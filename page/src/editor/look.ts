// What the editor looks like: as the text around it, without a frame.

import { EditorView } from "@codemirror/view";

/** Adds a style sheet to a root, unless it has it. */
export function adopt(root: DocumentOrShadowRoot, sheet: CSSStyleSheet): void {
  if (!root.adoptedStyleSheets.includes(sheet)) {
    root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
  }
}

export function sheetOf(text: string): CSSStyleSheet {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(text);
  return sheet;
}

export const look = EditorView.theme({
  "&": { color: "var(--text)", font: "var(--reading, 17px)/1.55 var(--people)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "inherit", lineHeight: "inherit", overflow: "visible" },
  ".cm-content": { padding: "0", caretColor: "var(--ember)", overflowWrap: "anywhere" },
  ".cm-line": { padding: "0" },
  ".cm-cursor": { borderLeft: "2px solid var(--ember)" },
  ".cm-placeholder": { color: "var(--faint)" },
  ".cm-selectionBackground, &.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground": {
    background: "var(--glow)",
  },
  ".cm-tooltip": {
    overflow: "hidden",
    border: "1px solid var(--line)",
    borderRadius: "10px",
    background: "var(--panel)",
    boxShadow: "0 8px 32px var(--shadow)",
  },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { maxWidth: "380px", padding: "5px", fontFamily: "var(--people)" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": {
    overflow: "hidden",
    padding: "5px 10px",
    borderRadius: "6px",
    font: "16px/1.3 var(--people)",
    textOverflow: "ellipsis",
  },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]": { background: "var(--sea)", color: "var(--text)" },
  ".of-member": { "--ember": "var(--others)" },
  ".other-selection": { background: "color-mix(in srgb, var(--ember) 18%, transparent)" },
  ".other-caret": { position: "relative", borderLeft: "2px solid var(--ember)", marginInline: "-1px" },
  ".other-name": {
    position: "absolute",
    bottom: "100%",
    left: "-2px",
    padding: "1px 5px",
    borderRadius: "3px 3px 3px 0",
    background: "var(--ember)",
    color: "var(--on-colour)",
    font: "600 10.5px/1.4 var(--program)",
    whiteSpace: "nowrap",
    pointerEvents: "none",
  },
});
