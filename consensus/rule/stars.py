"""Finds the star cover (star clustering) of the neighbours: steps 3 and 4 of the rule.

Specification: docs/protocol/consensus.md. Rules of this file:

1. A contribution is a centre if and only if no neighbour of better rank is one. So
   centres are chosen in the order of rank.
2. After a change, only the contributions that it can affect are decided again, also in
   the order of rank. The cover never depends on the history of changes: it is always
   the same as if it were computed from the beginning.
"""

import heapq
from collections import defaultdict

import numpy as np

from consensus.rule.field import Field
from consensus.rule.neighbours import Neighbours

NO_STAR = -1


class Stars:
    """The star cover: the centres, and the star to which each contribution belongs."""

    def __init__(self, field: Field, neighbours: Neighbours) -> None:
        self._neighbours = neighbours
        self._check_cancelled = field.check_cancelled
        self._is_centre = np.zeros(0, np.bool_)
        self._star: list[int] = []
        self._centres: list[dict[int, int]] = []
        """For each post, its similarity to each neighbour that is a cluster centre."""
        self.members: defaultdict[int, set[int]] = defaultdict(set)
        """The row numbers of each star cluster's posts, by the row of its centre."""
        self.changed: set[int] = set()
        """Centres of the stars that changed. `Groups` reads and clears this."""
        self._compute_cover(len(field))

    def similarity(self, number: int) -> int:
        """Return how similar a contribution is to the centre of its star."""
        return self._centres[number][self._star[number]]

    def add(self, number: int) -> None:
        """Update the clusters for a new post; call `Neighbours.add` first."""
        if number == len(self._is_centre):
            self._is_centre = np.pad(self._is_centre, (0, number // 2 + 64))
        self._star.append(NO_STAR)
        near = self._neighbours.of(number)
        at = self._is_centre[near]
        similarities = self._neighbours.similarities(number)[at]
        self._centres.append(
            dict(zip(near[at].tolist(), similarities.tolist(), strict=True))
        )
        self._update({number, *near.tolist()})

    def remove(self, number: int) -> None:
        """Update the clusters for a removed post; call `Neighbours.remove` first."""
        if self._is_centre[number]:
            self._set_centre(number, is_centre=False)
        self._set_star(number, NO_STAR)
        # Its own list of neighbours is still there.
        self._update(set(self._neighbours.of(number).tolist()))

    def _compute_cover(self, count: int) -> None:
        """Cluster all `count` posts from scratch; none may have been removed."""
        self._is_centre = np.zeros(count, np.bool_)
        self._star = [NO_STAR] * count
        self._centres = [{} for _ in range(count)]
        is_covered = np.zeros(count, np.bool_)
        for number in sorted(range(count), key=self._neighbours.rank):
            self._check_cancelled()
            if not is_covered[number]:
                self._set_centre(number, is_centre=True)
                is_covered[self._neighbours.of(number)] = True
        for number in range(count):
            self._check_cancelled()
            self._set_star(number, self._star_of(number))

    def _update(self, changed: set[int]) -> None:
        """Update the cover after ranks or neighbours of some contributions changed."""
        waiting = set(changed)
        for number in changed:
            if self._is_centre[number]:
                # It may now rank before a neighbour that was before it, or after.
                waiting |= set(self._neighbours.of(number).tolist())
        rank_of = self._neighbours.rank
        reached = set(waiting)
        heap = [(rank_of(number), number) for number in waiting]
        heapq.heapify(heap)
        while heap:
            rank, number = heapq.heappop(heap)
            waiting.discard(number)
            is_centre = not any(map(rank.__gt__, map(rank_of, self._centres[number])))
            if is_centre == self._is_centre[number]:
                continue
            self._set_centre(number, is_centre=is_centre)
            for other in self._neighbours.of(number).tolist():
                reached.add(other)
                other_rank = rank_of(other)
                if rank < other_rank and other not in waiting:
                    waiting.add(other)
                    heapq.heappush(heap, (other_rank, other))
        for number in reached:
            self._set_star(number, self._star_of(number))

    def _set_centre(self, number: int, *, is_centre: bool) -> None:
        """Make a contribution a centre or not, and note that at its neighbours."""
        self._is_centre[number] = is_centre
        near = self._neighbours.of(number).tolist()
        if is_centre:
            similarities = self._neighbours.similarities(number).tolist()
            for other, similarity in zip(near, similarities, strict=True):
                self._centres[other][number] = similarity
        else:
            for other in near:
                del self._centres[other][number]

    def _star_of(self, number: int) -> int:
        """Return the most similar centre; the better rank wins ties."""
        if self._is_centre[number]:
            return number
        centres = self._centres[number]
        nearest = max(centres.values())
        return min(
            (centre for centre, close in centres.items() if close == nearest),
            key=self._neighbours.rank,
        )

    def _set_star(self, number: int, star: int) -> None:
        former = self._star[number]
        if star == former:
            return
        if former != NO_STAR:
            self.members[former].discard(number)
            self.changed.add(former)
            if not self.members[former]:
                del self.members[former]
        if star != NO_STAR:
            self.members[star].add(number)
            self.changed.add(star)
        self._star[number] = star
