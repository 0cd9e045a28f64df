// Lets the parser reuse the items of a list that stand before an edit.
//
// Lezer reuses only what stands before the last blank line. A long list often has none, and would be
// parsed again at each key. But no block before a list item depends on what follows its first line.

import { type SyntaxNode, TreeFragment } from "@lezer/common";

/** Returns a fragment that ends at a list item, if it is open at its end and that is in a list. */
export function closedAtItem(fragment: TreeFragment): TreeFragment {
  const { from, to, tree, offset, openStart, openEnd } = fragment;
  const item = openEnd ? lastWholeItem(tree.resolve(to + offset, -1), to + offset) : null;
  return item === null || item.from - offset <= from
    ? fragment
    : new TreeFragment(from, item.from - offset, tree, offset, openStart, false);
}

/** Returns the item before the one at `end`, in the innermost list that has one. */
function lastWholeItem(inner: SyntaxNode, end: number): SyntaxNode | null {
  for (let node: SyntaxNode | null = inner; node !== null; node = node.parent) {
    // The end can be in the blank lines after a list.
    const list = node.type.isTop ? node.childBefore(end) : node;
    const before = list?.childBefore(end)?.prevSibling;
    if (before?.name === "ListItem") {
      return before;
    }
  }
  return null;
}
