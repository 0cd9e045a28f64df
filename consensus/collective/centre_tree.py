"""Finds the nearest cells in a tree of centres, of which a search needs few branches.

Rule: the search is exact while there are at most `LEAF_BEAM` branches of cells. It
computes in whole numbers, so a relay and a device choose the same cells.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import Final

from consensus.collective.cells import CellCentres
from consensus.embedding.published_models import PUBLISHED

MAX_CHILDREN: Final = 64
"""A branch with more children is split."""
BEAM: Final = 16
"""The beam width among branches whose children are branches."""
LEAF_BEAM: Final = 32
"""The beam width among branches whose children are cells."""
_ROOTS: Final = {each.tag: each.map_root for each in PUBLISHED.values()}


class BranchCentres:
    """A branch of the search tree: the centres of its cells or of its
    child branches.
    """

    def __init__(self, height: int, children: Mapping[int, bytes]) -> None:
        """`children` has at least one centre, by id. At height 1 they are cells."""
        self.height: Final = height
        self.children: Final = CellCentres(children)


def root_of(model: bytes) -> int:
    """Return the root id of an embedding model's tree of cells; 0 if it has none."""
    return _ROOTS.get(model, 0)


class TreeSearch:
    """A beam search for several vectors at once. The caller fetches the branches."""

    def __init__(self, root: int, vectors: Sequence[bytes], count: int) -> None:
        """Search for the `count` nearest cells of each vector."""
        self._vectors = vectors
        self._count = count
        self._is_done = not vectors
        self.nearest: list[list[int]] = [[root] for _ in vectors]
        """For each vector its branches, and in the end its cells; the nearest first."""

    def wanted(self) -> list[int]:
        """Return the ids of the branches to fetch for the next level; empty
        when done.
        """
        if self._is_done:
            return []
        return sorted({branch for beam in self.nearest for branch in beam})

    def descend(self, branches: Mapping[int, BranchCentres]) -> None:
        """Go down one level, given the wanted branches."""
        height = branches[self.nearest[0][0]].height
        width = {1: self._count, 2: LEAF_BEAM}.get(height, BEAM)
        alike = defaultdict[frozenset[int], list[int]](list)
        for at, beam in enumerate(self.nearest):
            alike[frozenset(beam)].append(at)
        for ids, places in alike.items():
            centres = CellCentres.joined([branches[each].children for each in ids])
            found = centres.nearest([self._vectors[at] for at in places], width)
            for at, best in zip(places, found, strict=True):
                self.nearest[at] = best
        self._is_done = height == 1
