"""Repeats the moves of headings and list items in all three versions of a text.

A move to another depth changes every line of its branch, so a merge by lines cannot
follow it. Afterwards, the versions differ only by edits, additions and removals.

Rules of this file:
1. Reparenting wins against reordering. Otherwise the first side wins, also if the two
   moves would make a cycle.
2. A branch with a new parent stays, and so does that parent, even if the other side
   removed them.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from crdt.merging.line_difference import hunks
from crdt.merging.outline_matching import match_outlines
from crdt.merging.outlines import MAX_DEPTH, OutlineNode, read_outline, written_outline

MAX_MOVES: Final = 2000


class RearrangedTexts(NamedTuple):
    """The versions of a text, each with the moves of both sides."""

    base: str
    one: str
    two: str
    is_disputed: bool
    """Whether a move of the second side, or a removal, was overruled."""


class _Version:
    """An outline whose nodes have ids."""

    def __init__(self, root: OutlineNode) -> None:
        self.root = root
        self.nodes = {each.id: each for each in root.walk()}

    def parents(self) -> dict[int, int]:
        """Return the parent id of each heading or item by its id, in text order."""
        return {e.id: e.parent.id for e in self.root.walk() if e.parent and e.is_topic}

    def is_writable(self) -> bool:
        """Whether each node is attached to the tree, and none is too deep."""
        depths = {self.root: 0}
        for node in self.root.walk():
            depths.update(dict.fromkeys(node.children, depths[node] + 1))
        return len(depths) == len(self.nodes) and max(depths.values()) <= 2 * MAX_DEPTH

    def place(self, model: OutlineNode) -> None:
        """Move a node to the position of `model`, its counterpart in another version.
        Missing parents are created.
        """
        if model.parent is None:
            return
        if not self._has_placed(model.parent):
            self.place(model.parent)
        parent = self.nodes[model.parent.id]
        node = self.nodes.setdefault(model.id, replace(model, parent=None, children=[]))
        if node in parent.ancestors():
            self.place(model.parent)
            for above in model.parent.ancestors():
                if node in parent.ancestors():
                    self.place(above)
        if node.parent is not None:
            node.parent.children.remove(node)
            node.parent.is_rearranged = True
        at = self._index(parent, model, model.parent.children)
        parent.children.insert(at, node)
        node.parent, node.form, node.gap = parent, model.form, model.gap
        if model.parent.prefix.is_item != parent.prefix.is_item:
            node.form = node.form._replace(indent="")
        parent.is_rearranged = True

    def _has_placed(self, model: OutlineNode) -> bool:
        node = self.nodes.get(model.id)
        return node is not None and (node.parent is not None or node is self.root)

    def restore(self, model: OutlineNode, parent: OutlineNode | None = None) -> None:
        """Copy the missing nodes of the branch `model` from another version. Its root
        stays detached until it is moved.
        """
        if model.id not in self.nodes:
            node = replace(model, parent=parent, children=[], is_rearranged=True)
            self.nodes[model.id] = node
            if parent is not None:
                parent.children.append(node)
            for child in model.children:
                self.restore(child, node)

    def _index(
        self, parent: OutlineNode, model: OutlineNode, siblings: list[OutlineNode]
    ) -> int:
        children, place = parent.children, siblings.index(model)
        before = (self.nodes.get(each.id) for each in reversed(siblings[:place]))
        anchor = next((each for each in before if each and each.parent is parent), None)
        at = 0 if anchor is None else children.index(anchor) + 1
        if anchor and anchor.is_topic and siblings[place - 1].is_topic:
            return at
        # Paragraphs stay above the moved node, even if they were edited or added.
        later = {each.id for each in siblings[place:]}
        while at < len(children) and not (
            children[at].is_topic or children[at].id in later
        ):
            at += 1
        return at


def with_all_moves(*texts: str, removals_win: bool = False) -> RearrangedTexts | None:
    """Apply all moves of headings and items to `texts`: the base and both sides. Return
    None if there are no moves, too many, or the result cannot be written. Unless
    `removals_win`, a reparented branch survives its removal by the other side.
    """
    roots = [*map(read_outline, texts)]
    match_outlines(*roots)
    base, one, two = map(_Version, roots)
    first, second = _moved(base, one), _moved(base, two)
    if not 0 < len(first) + len(second) <= MAX_MOVES:
        return None
    old, own, other = (each.parents() for each in (base, one, two))
    wanted = {each: other[each] for each in second if other[each] != old[each]}
    removed = [
        (each, remover)
        for moved, parents, remover in ((first, own, two), (second, other, one))
        for each in moved
        if parents[each] != old[each] and each not in remover.nodes
    ]
    for each, remover in () if removals_win else removed:
        remover.restore(base.nodes[each])
    _repeat([e for e in first if own[e] != old[e] or e not in wanted], one, base, two)
    left = {*_moved(base, two, {*first, *second}), *(each for each, _ in removed)}
    _repeat([each for each in two.parents() if each in left], two, base, one)
    if not all(each.is_writable() for each in (base, one, two)):
        return None
    before, one_text, two_text = map(written_outline, roots, texts, strict=True)
    is_disputed = bool(removed) or not wanted.items() <= two.parents().items()
    return RearrangedTexts(before, one_text, two_text, is_disputed)


def nesting_of(text: str) -> Counter[tuple[str, str, str]]:
    """Count the (text, parent's text, indentation) of each block of a text."""
    nodes = read_outline(text).walk()
    return Counter((e.label, e.parent.label, e.form.indent) for e in nodes if e.parent)


def _displaced(old: Sequence[int], new: Sequence[int]) -> set[int]:
    """Return the fewest ids to remove so that both lists have their common ids in the
    same order.
    """
    common = {*old} & {*new}
    old, new = ([each for each in ids if each in common] for ids in (old, new))
    changed = hunks(old, new) if old != new else ()
    return {each for hunk in changed for each in old[hunk.start : hunk.end]}


def _moved(base: _Version, side: _Version, known: set[int] | None = None) -> list[int]:
    """Return the ids of the nodes that `side` reparented or reordered, in its order.
    `known` overrides the ids that count as displaced in the text.
    """
    old, new = base.parents(), side.parents()
    shifted = _displaced([*old], [*new]) if known is None else known
    # Without the title, the other headings often get a higher level.
    titles = [each.id for each in base.root.subtopics if each.prefix.level]
    lost_title = titles[0] if len(titles) == 1 and titles[0] not in side.nodes else None
    moved = set()
    for each in old.keys() & new.keys():
        # A heading that was only typed above a line, or removed there, moves nothing.
        is_in_place = (
            (new[each] not in base.nodes or old[each] not in side.nodes)
            and not base.nodes[old[each]].prefix.is_item
            and each not in shifted
            and (
                base.nodes[each].prefix == side.nodes[each].prefix
                or old[each] == lost_title
            )
        )
        if old[each] != new[each] and not is_in_place:
            moved.add(each)
    for parent in {*old.values()} & {*new.values()}:
        orders = ([e.id for e in v.nodes[parent].subtopics] for v in (base, side))
        moved |= _displaced(*orders)
    return [each for each in new if each in moved]


def _repeat(moved: list[int], side: _Version, base: _Version, other: _Version) -> None:
    """Repeat in `base` and `other` the moves of the ids `moved`, and the changes of
    markers and gaps, that `side` made.
    """
    for each in moved:
        model = side.nodes[each]
        # A parent that only the base got would look as if the other side removed it.
        if each in other.nodes or (model.parent and model.parent.id in base.nodes):
            base.place(model)
        if each in other.nodes:
            other.place(model)
    for each, model in side.nodes.items():
        old, own = base.nodes.get(each), other.nodes.get(each)
        if (
            not (old and old.parent and model.parent)
            or old.parent.id != model.parent.id
        ):
            continue
        for node in (own, old):
            if node and node.parent and node.parent.id == model.parent.id:
                if model.form != old.form:
                    node.form, node.parent.is_rearranged = model.form, True
                if model.gap != old.gap:
                    node.gap = model.gap
