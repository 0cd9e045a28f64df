// Reads the selected text for a quote, with the source of each formula in place of its symbols.

const FORMULA = "[data-source]";
const BLOCK = "p, div, li, pre, br, td, th, h1, h2, h3, h4, h5, h6";

export function selectedText(): string {
  const selection = getSelection();
  if (selection === null) {
    return "";
  }
  const hosts = [...document.querySelectorAll(".post-markdown")];
  const roots = hosts.flatMap((host) => host.shadowRoot ?? []);
  const parts = roots.flatMap((root) => {
    const range = rangeIn(root, selection);
    return range === null || range.collapsed ? [] : { root, range };
  });
  const hasFormula = parts.some(({ root, range }) =>
    [...root.querySelectorAll(FORMULA)].some((formula) => isSelected(formula, range)),
  );
  return hasFormula
    ? parts.map(({ root, range }) => textOf(root.querySelector(".note"), range)).join(" ")
    : selection.toString();
}

/** Returns the part of the selection that lies in a shadow root. */
function rangeIn(root: ShadowRoot, selection: Selection): Range | null {
  const ends = endsOf(selection, root);
  const hasStart = ends !== undefined && root.contains(ends.startContainer);
  const hasEnd = ends !== undefined && root.contains(ends.endContainer);
  if (!hasStart && !hasEnd && !selection.containsNode(root.host)) {
    return null;
  }
  const range = new Range();
  range.selectNodeContents(root);
  if (hasStart) {
    range.setStart(ends.startContainer, ends.startOffset);
  }
  if (hasEnd) {
    range.setEnd(ends.endContainer, ends.endOffset);
  }
  return range;
}

function endsOf(selection: Selection, root: ShadowRoot): AbstractRange | undefined {
  if (typeof selection.getComposedRanges === "function") {
    return selection.getComposedRanges({ shadowRoots: [root] })[0];
  }
  // Before that method, Chromium had a selection for each root, and Firefox looked into them.
  const inner = (root as { getSelection?: () => Selection }).getSelection?.() ?? selection;
  return inner.rangeCount > 0 ? inner.getRangeAt(0) : undefined;
}

function textOf(node: Node | null, range: Range): string {
  if (node instanceof Text) {
    return selectedPart(node, range);
  }
  if (!(node instanceof Element && range.intersectsNode(node))) {
    return "";
  }
  if (node.matches(FORMULA)) {
    return isSelected(node, range) ? (node.getAttribute("data-source") ?? "") : "";
  }
  const text = [...node.childNodes].map((child) => textOf(child, range)).join("");
  return node.matches(BLOCK) ? ` ${text} ` : text;
}

/** A selection that only touches a formula has none of its symbols. */
function isSelected(node: Node, range: Range): boolean {
  return node instanceof Text
    ? selectedPart(node, range) !== ""
    : [...node.childNodes].some((child) => isSelected(child, range));
}

function selectedPart(text: Text, range: Range): string {
  const start = text === range.startContainer ? range.startOffset : 0;
  const end = text === range.endContainer ? range.endOffset : text.length;
  return range.intersectsNode(text) ? text.data.slice(start, end) : "";
}
