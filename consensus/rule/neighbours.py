"""Keeps the neighbours and the density of each contribution: steps 1 and 2 of the rule.

Specification: docs/protocol/consensus.md.

Rule: only the most similar neighbour of each other author adds to the density: its
similarity minus `BASE`. So when a neighbour comes or goes, the change of the density
depends only on the other contributions of the same author, which are few.
"""

from itertools import pairwise
from typing import Final

import numpy as np

from consensus.rule.field import ROWS_AT_ONCE, Field, Indices

_FIRST_ROOM: Final = 4


class Neighbours:
    """The similarity graph of one model's posts, with the local density of each."""

    def __init__(self, field: Field, star: int) -> None:
        """Link posts whose similarity reaches `star`. Raises `TooManyPairsError`."""
        self._field = field
        self._star = star
        self._rows: list[Indices] = []
        """For each post, a 2 x n array of its neighbours and their similarities."""
        self._counts: list[int] = []
        first, second, similarities = field.pairs(star)
        self.pairs = len(first)
        """How many neighbours all contributions have together."""
        self.densities: list[int] = []
        bounds = np.searchsorted(first, np.arange(len(field) + 1))
        self._counts += np.diff(bounds).tolist()
        both = np.array([second, similarities])
        self._rows += (both[:, start:end] for start, end in pairwise(bounds.tolist()))
        for start in range(0, len(field), ROWS_AT_ONCE):
            field.check_cancelled()
            numbers = range(start, min(start + ROWS_AT_ONCE, len(field)))
            part = slice(bounds[numbers.start], bounds[numbers.stop])
            self.densities += self._densities(numbers, first[part], both[:, part])

    def of(self, number: int) -> Indices:
        """Return the neighbours of a contribution."""
        neighbours: Indices = self._rows[number][0, : self._counts[number]]
        return neighbours

    def similarities(self, number: int) -> Indices:
        """Return a post's similarity to each neighbour, in the order of `of`."""
        similarities: Indices = self._rows[number][1, : self._counts[number]]
        return similarities

    def rank(self, number: int) -> tuple[int, bytes]:
        """Return a post's priority as a cluster centre: densest first, then by id."""
        return -self.densities[number], self._field.id(number)

    def add(self, number: int) -> None:
        """Link the new post in row `number` to its neighbours, and update densities."""
        near, similarities = self._field.near(number, self._star)
        self._append(near, similarities)
        shares = self._shares(number)
        for other, similarity, share in zip(
            near.tolist(), similarities.tolist(), shares, strict=True
        ):
            self.densities[other] += share
            self._link(other, number, similarity)

    def remove(self, number: int) -> None:
        """Unlink the removed post in row `number`, and update densities.

        Its own list of neighbours stays, because `Stars.remove` still needs it.
        """
        shares = self._shares(number)
        for other, share in zip(self.of(number).tolist(), shares, strict=True):
            self.densities[other] -= share
            self._unlink(other, number)
        self.pairs -= self._counts[number]

    def _shares(self, number: int) -> list[int]:
        """Return how much one contribution adds to the density of each neighbour.

        That is by how much it is more similar than the others of its author.
        """
        author = self._field.authors[number]
        best = np.full(len(self._field), self._field.base, np.int32)
        for other in self._field.by_author[author]:
            if other != number:
                near = self.of(other)
                best[near] = np.maximum(best[near], self.similarities(other))
        near = self.of(number)
        share = np.maximum(self.similarities(number) - best[near], 0)
        share[self._field.authors[near] == author] = 0
        shares: list[int] = share.tolist()
        return shares

    def _append(self, near: Indices, similarities: Indices) -> None:
        row = np.empty((2, max(_FIRST_ROOM, len(near))), np.int32)
        row[0, : len(near)] = near
        row[1, : len(near)] = similarities
        self._rows.append(row)
        self._counts.append(len(near))
        self.pairs += len(near)
        number = len(self._rows) - 1
        self.densities += self._densities(
            range(number, number + 1), np.full_like(near, number), row[:, : len(near)]
        )

    def _densities(self, numbers: range, whose: Indices, near: Indices) -> list[int]:
        """Return the densities of the posts `numbers`, given all their neighbours.

        `near` has rows of neighbours and similarities; `whose` has each column's post.
        """
        authors = self._field.authors
        is_other = authors[near[0]] != authors[whose]
        (others, similarities), whose = near[:, is_other], whose[is_other]
        count = len(self._field.by_author)
        pairs, pair = np.unique(
            (whose.astype(np.int64) - numbers.start) * count + authors[others],
            return_inverse=True,
        )
        best = np.zeros(len(pairs), np.int32)
        np.maximum.at(best, pair, similarities)
        sums = np.zeros(len(numbers), np.int64)
        np.add.at(sums, pairs // count, best.astype(np.int64) - self._field.base)
        found: list[int] = sums.tolist()
        return found

    def _link(self, number: int, other: int, similarity: int) -> None:
        count = self._counts[number]
        row = self._rows[number]
        if count == row.shape[1]:
            row = np.pad(row, ((0, 0), (0, count // 2 + 1)))
            self._rows[number] = row
        row[:, count] = other, similarity
        self._counts[number] = count + 1
        self.pairs += 1

    def _unlink(self, number: int, other: int) -> None:
        at = int(np.flatnonzero(self.of(number) == other)[0])
        row = self._rows[number]
        last = self._counts[number] - 1
        row[:, at] = row[:, last]
        self._counts[number] = last
        self.pairs -= 1
