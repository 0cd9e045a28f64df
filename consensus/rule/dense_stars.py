"""Finds the star cover of very many pairs of neighbours, without keeping the pairs.

Specification: docs/protocol/consensus.md, steps 1 to 4 of the rule. `Neighbours` and
`Stars` do the same and follow changes quickly, but keep every pair. With 64,000 texts
that are alike this would take 32 GB.
"""

from collections import defaultdict
from typing import Final

import numpy as np

from consensus.rule.densities import densities
from consensus.rule.field import ROWS_AT_ONCE, Field, Indices

_CANDIDATES: Final = 256
"""The batch size of posts among which the next cluster centres are chosen."""


class DenseStars:
    """The star cover of one model's posts, computed once without storing pairs."""

    def __init__(self, field: Field, star: int) -> None:
        self._field = field
        self._least = star
        here = np.flatnonzero(field.is_here).astype(np.int32)
        density = densities(field, here, star)
        self._densities = dict(zip(here.tolist(), density.tolist(), strict=True))
        ranked = np.array(sorted(here.tolist(), key=self.rank), np.int32)
        self._star = np.full(len(field), -1, np.int32)
        self._closeness = np.zeros(len(field), np.int32)
        self._cover(ranked)
        self.members: defaultdict[int, set[int]] = defaultdict(set)
        """The row numbers of each star cluster's posts, by the row of its centre."""
        for number in here.tolist():
            self.members[int(self._star[number])].add(number)
        self.changed: set[int] = set(self.members)
        """Centres of all stars. `Groups` reads and clears this."""

    def rank(self, number: int) -> tuple[int, bytes]:
        """Return a post's priority as a cluster centre: densest first, then by id."""
        return -self._densities[number], self._field.id(number)

    def similarity(self, number: int) -> int:
        """Return how similar a contribution is to the centre of its star."""
        return int(self._closeness[number])

    def _cover(self, ranked: Indices) -> None:
        """Choose cluster centres greedily from `ranked`, and assign each post
        to one.
        """
        waiting = ranked
        while len(waiting):
            self._field.check_cancelled()
            centres = self._centres(waiting[:_CANDIDATES])
            for start in range(0, len(ranked), ROWS_AT_ONCE):
                self._join(centres, ranked[start : start + ROWS_AT_ONCE])
            waiting = waiting[self._star[waiting] < 0]

    def _centres(self, candidates: Indices) -> Indices:
        """Choose star centres among `candidates`, the best-ranked posts without
        a star.
        """
        is_near = self._field.similarities(candidates, candidates) >= self._least
        is_covered = np.zeros(len(candidates), np.bool_)
        chosen = []
        for at in range(len(candidates)):
            if not is_covered[at]:
                chosen.append(at)
                is_covered |= is_near[at]
        return candidates[chosen]

    def _join(self, centres: Indices, numbers: Indices) -> None:
        """Move each post in `numbers` to the nearest of `centres`, if that is similar
        enough and nearer than its current centre. The earlier centre wins ties.
        """
        near = self._field.similarities(numbers, centres)
        best = near.argmax(axis=1)  # the first of equal ones has the better rank
        closeness = near[np.arange(len(numbers)), best].astype(np.int32)
        # Centres that were chosen earlier have a better rank than these.
        joins = (closeness >= self._least) & (closeness > self._closeness[numbers])
        self._star[numbers[joins]] = centres[best[joins]]
        self._closeness[numbers[joins]] = closeness[joins]
