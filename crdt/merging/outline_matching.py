"""Assigns equal ids to matching headings and items across an outline's versions."""

import re
from collections import Counter, defaultdict, deque
from collections.abc import Callable, Hashable, Iterable
from typing import Final

from crdt.merging.outlines import OutlineNode

_MAX_COMPARISONS: Final = 40_000
_SIMILAR: Final = 0.6
_EDITED: Final = 0.3
_WORD: Final = re.compile(r"\w+")


def match_outlines(base: OutlineNode, *sides: OutlineNode) -> None:
    """Set the ids of all nodes. Equal additions to one parent get the same id."""
    ids: dict[Hashable, int] = {}
    base.id = -1
    _number(base, ids, "base")
    for side in sides:
        side.id = base.id
        _Matching(base, side).run()
        _number(side, ids, "added")


def _number(root: OutlineNode, ids: dict[Hashable, int], origin: str) -> None:
    for parent in root.walk():
        seen = Counter[str]()
        for node in (each for each in parent.children if not each.id):
            seen[node.label] += 1
            name = node.is_topic and origin, parent.id, node.label, seen[node.label]
            node.id = ids.setdefault(name, len(ids) + 1)


class _Matching:
    """Matches a side's headings and items with the base, strongest evidence first."""

    def __init__(self, base: OutlineNode, side: OutlineNode) -> None:
        self._side = side
        self._base = {each.id: each for each in base.walk()}
        self._old = dict.fromkeys(each for each in base.walk() if each.is_topic)
        self._new = dict.fromkeys(each for each in side.walk() if each.is_topic)

    def run(self) -> None:
        self._unique(lambda node: node.label)
        self._unique(_content)
        self._below_same_parents()
        self._unique(lambda node: node.label)
        self._unique(_words)
        self._similar(_SIMILAR)
        self._unique(lambda node: node.subtopics and node.subtopics[0].id)
        self._unique(_place_finder(self._base.values(), self._side.walk()))
        self._similar(_EDITED, among_siblings=True)
        self._below_same_parents()

    def _match(self, old: OutlineNode, new: OutlineNode) -> None:
        new.id = old.id
        del self._old[old], self._new[new]

    def _unique(self, sign: Callable[[OutlineNode], object]) -> None:
        """Match the nodes whose `sign` value occurs exactly once in each version."""
        old, new = _grouped(self._old, sign), _grouped(self._new, sign)
        for each, found in new.items():
            if len(found) == len(old[each]) == 1:
                self._match(old[each][0], found[0])

    def _below_same_parents(self) -> None:
        def sign(node: OutlineNode) -> object:
            return _parent_id(node), node.label

        old = _grouped(self._old, sign)
        for new in [*self._new]:
            if found := old[sign(new)]:
                self._match(found.popleft(), new)

    def _similar(self, least: float, *, among_siblings: bool = False) -> None:
        """Match unambiguous node pairs whose share of common words exceeds `least`."""
        if len(self._old) * len(self._new) > _MAX_COMPARISONS:
            return
        words = {each: _words(each) for each in (*self._old, *self._new)}
        pairs = [
            (old, new)
            for old in self._old
            for new in self._new
            if not among_siblings or _parent_id(old) == _parent_id(new)
            if 2 * len(words[old] & words[new])
            > least * (len(words[old]) + len(words[new]))
        ]
        counts = Counter(each for pair in pairs for each in pair)
        for old, new in pairs:
            if counts[old] == counts[new] == 1:
                self._match(old, new)


def _grouped(
    nodes: Iterable[OutlineNode], sign: Callable[[OutlineNode], object]
) -> defaultdict[object, deque[OutlineNode]]:
    groups = defaultdict[object, deque[OutlineNode]](deque)
    for node in nodes:
        if found := sign(node):
            groups[found].append(node)
    return groups


def _parent_id(node: OutlineNode) -> int:
    return 0 if node.parent is None else node.parent.id


def _words(node: OutlineNode) -> frozenset[str]:
    """Return the words of a label, without its checkbox."""
    return frozenset(_WORD.findall(node.label.casefold().removeprefix("[x]")))


def _content(node: OutlineNode) -> object:
    return tuple(each.label for each in node.children)


def _place_finder(*trees: Iterable[OutlineNode]) -> Callable[[OutlineNode], object]:
    """Return a function from a node to the ids of its parent and adjacent siblings."""
    places = {}
    for parent in (each for nodes in trees for each in nodes):
        ids = [None, *(each.id for each in parent.subtopics), None]
        for at, node in enumerate(parent.subtopics):
            places[node] = parent.id, ids[at], ids[at + 2]
    return places.get
