"""Grows a tree of centres in memory as a relay does, and measures searches in it.

Its cells are tiny, so that some thousand real texts give a tree of three levels.
"""

from collections.abc import Iterator, Sequence
from itertools import count
from statistics import fmean
from typing import Final

from bench.report import Figure
from consensus.collective.cells import SEARCHED, CellCentres, grouped, split_centres
from consensus.collective.centre_tree import MAX_CHILDREN, BranchCentres, TreeSearch

_ROOT: Final = 0
_TEXTS_OF_A_CELL: Final = 4


class _Tree:
    def __init__(self, first: bytes) -> None:
        self._ids = count(_ROOT + 1)
        self._children: dict[int, dict[int, bytes]] = {}
        self._parents: dict[int, int] = {}
        self._branches: dict[int, BranchCentres] = {}
        cell = next(self._ids)
        self.centres = {cell: first}
        self.texts: dict[int, list[bytes]] = {cell: []}
        self._set(_ROOT, 1, {cell: first})

    def nearest(self, vector: bytes, cells: int) -> list[int]:
        search = TreeSearch(_ROOT, [vector], cells)
        while search.wanted():
            search.descend(self._branches)
        return search.nearest[0]

    def add(self, vector: bytes) -> None:
        (cell,) = self.nearest(vector, 1)
        self.texts[cell].append(vector)
        if centres := split_centres(self.texts[cell], _TEXTS_OF_A_CELL):
            parts = {next(self._ids): each for each in centres}
            del self.centres[cell]
            self.centres |= parts
            self.texts |= {each: [] for each in parts}
            self._replace(cell, parts)
            for each in self.texts.pop(cell):
                self.texts[self.nearest(each, 1)[0]].append(each)

    def _replace(self, child: int, parts: dict[int, bytes]) -> None:
        branch = self._parents.pop(child)
        height, children = self._branches[branch].height, self._children[branch]
        del children[child]
        self._set(branch, height, children | parts)
        if len(self._children[branch]) > MAX_CHILDREN:
            self._split(branch, height)

    def _split(self, branch: int, height: int) -> None:
        ids, centres = zip(*self._children[branch].items(), strict=True)
        parts = {}
        for centre, places in grouped(centres, MAX_CHILDREN):
            parts[part := next(self._ids)] = centre
            self._set(part, height, {ids[at]: centres[at] for at in places})
        if branch == _ROOT:
            self._set(_ROOT, height + 1, parts)
        else:
            self._replace(branch, parts)

    def _set(self, branch: int, height: int, children: dict[int, bytes]) -> None:
        self._children[branch] = children
        self._branches[branch] = BranchCentres(height, children)
        self._parents |= dict.fromkeys(children, branch)


def measure_tree(
    vectors: Sequence[bytes], questions: Sequence[bytes]
) -> Iterator[Figure]:
    """Yield the recall of a tree search, compared with an exact scan of all cells."""
    tree, size = _Tree(vectors[0]), len(vectors)
    for each in vectors:
        tree.add(each)
    searched = [tree.nearest(each, SEARCHED) for each in questions]
    true = CellCentres(tree.centres).nearest(questions, SEARCHED)
    yield Figure("tiny cells in a tree", size, "", len(tree.centres))
    yield Figure(
        f"of the {SEARCHED} nearest, found by the tree",
        size,
        "",
        _share_found(searched, true),
    )


def _share_found(
    found: Sequence[Sequence[int]], true: Sequence[Sequence[int]]
) -> float:
    """Return the mean share of the true cells that searches have found."""
    return fmean(
        len({*some} & {*right}) / len(right)
        for some, right in zip(found, true, strict=True)
    )
