"""Finds the two main sides of a circle from its votes, in whole numbers.

Rules of this file:

1. Of one branch of invitations at most two voters count, as for consensus nodes.
2. Sides are found in any votes. They are returned only if shuffled votes are clearly
   less ordered.
3. Who is on which side is for counting. It is never shown, stored or sent.
"""

import hashlib
from collections.abc import Collection, Mapping, Sequence
from fractions import Fraction
from itertools import accumulate, chain
from math import isqrt
from typing import Final, Protocol

import numpy as np

from consensus.opinions.stances import Stance, Stances
from consensus.opinions.voters import MIN_SIDE, MIN_VOTERS, votes_by_author
from consensus.records.contribution import Author
from consensus.rule.exact import Numbers, divided

SHUFFLES: Final = 19
MARGIN: Final = Fraction(21, 20)
"""The factor by which the votes' main axis must be stronger than that of
each shuffle.
"""
STEPS: Final = 32
UNIT: Final = 256
SCALE: Final = 2**12
VALUES: Final = {Stance.AFFIRM: UNIT, Stance.DISSENT: -UNIT}
_COLUMNS_AT_ONCE: Final = 4_096

type Sides = tuple[frozenset[Author], frozenset[Author]]
"""The larger side comes first."""


class AnyVoteTable(Protocol):
    """A table of votes whose voters can be split into two sides."""

    @property
    def voters(self) -> Sequence[Author]:
        """The voters who are eligible for a side."""

    def split(self) -> Sides | None:
        """Return the voters on both sides of the main axis; None if all vote alike."""

    def beats_chance(self) -> bool:
        """Whether the votes' main axis is clearly stronger than in all shuffles of them
        (a permutation test).
        """


class VoteTable:
    """The counted voters' votes for and against, centred on the mean of each text."""

    def __init__(self, stances: Stances, voters: Collection[Author]) -> None:
        cast = votes_by_author(stances)
        self.voters: Final = sorted(voters)
        self._cast = [cast[each] for each in self.voters]
        centred = centred_votes(stances, self.voters, VALUES)
        self._columns, self._rows, self._values = centred

    def split(self) -> Sides | None:
        """Return the voters on both sides of the main axis; None if all vote alike."""
        gram = self._gram(self._values)
        lengths = np.array([isqrt(UNIT * each) for each in self._cast], np.int64)
        return cut_in_two(self.voters, divided(gram @ _axis(gram), lengths).tolist())

    def beats_chance(self) -> bool:
        """Whether the votes' main axis is clearly stronger than in all shuffles of them
        (a permutation test).
        """
        real = _strength(self._gram(self._values))
        shuffles = (
            shuffled_votes(self._columns, self._values, number)
            for number in range(SHUFFLES)
        )
        return all(real > MARGIN * _strength(self._gram(each)) for each in shuffles)

    def _gram(self, values: Numbers) -> Numbers:
        """Return the Gram matrix of the voters' rows, given the value of each vote."""
        count = len(self.voters)
        # 500 products of up to 2 ** 18 stay far below 2 ** 53: floats are exact.
        gram = np.zeros((count, count))
        width = int(self._columns.max(initial=-1)) + 1
        for first in range(0, width, _COLUMNS_AT_ONCE):
            last = min(first + _COLUMNS_AT_ONCE, width)
            part = slice(*np.searchsorted(self._columns, [first, last]))
            block = np.zeros((count, last - first))
            block[self._rows[part], self._columns[part] - first] = values[part]
            gram += block @ block.T
        return gram.astype(np.int64)


def sides_of(table: AnyVoteTable) -> Sides | None:
    """Return the two sides, or None if the votes do not show any."""
    if len(table.voters) < MIN_VOTERS:
        return None
    sides = table.split()
    if sides is None or len(sides[1]) < MIN_SIDE or not table.beats_chance():
        return None
    return sides


def centred_votes(
    stances: Stances, voters: Sequence[Author], values_of: Mapping[Stance, int]
) -> tuple[Numbers, Numbers, Numbers]:
    """Return text, voter and value of each vote that differs from its text's mean.

    Stances that `values_of` lacks are left out.
    """
    numbers = {author: number for number, author in enumerate(voters)}
    cells = (
        (column, numbers[author], values_of[stance])
        for column, id_ in enumerate(sorted(stances))
        for author, stance in sorted(stances[id_].items())
        if author in numbers and stance in values_of
    )
    flat = np.fromiter(chain.from_iterable(cells), np.int64)
    columns, rows, values = flat.reshape(-1, 3).T
    sums = np.bincount(columns, values).astype(np.int64)[columns]
    values = values - divided(sums, np.bincount(columns)[columns])
    tells = values != 0  # 0 if the votes on a text are unanimous
    return np.unique(columns[tells], return_inverse=True)[1], rows[tells], values[tells]


def shuffled_votes(columns: Numbers, values: Numbers, number: int) -> Numbers:
    """Return the vote values, shuffled within each text; `number` is the seed."""
    seed = b"fractality/1 shuffle" + bytes([number])
    stream = hashlib.shake_256(seed).digest(4 * len(values))
    lots = columns << 32 | np.frombuffer(stream, ">u4")
    shuffled: Numbers = values[np.argsort(lots, kind="stable")]
    return shuffled


def cut_in_two(voters: Sequence[Author], positions: Sequence[int]) -> Sides | None:
    """Split voters in two by their positions on an axis; None if all are equal."""
    ordered = sorted(zip(positions, voters, strict=True))
    cut = _best_cut([position for position, _ in ordered])
    if cut is None:
        return None
    along = [voter for _, voter in ordered]
    one, other = frozenset(along[:cut]), frozenset(along[cut:])
    is_first = (-len(one), min(one)) < (-len(other), min(other))
    return (one, other) if is_first else (other, one)


def _axis(gram: Numbers) -> Numbers:
    """Return the dominant eigenvector of the voters' Gram matrix (power iteration)."""
    axis = np.zeros(len(gram), np.int64)
    if gram.any():
        axis[gram.diagonal().argmax()] = SCALE
        for _ in range(STEPS):
            product = gram @ axis
            axis = divided(product * SCALE, np.abs(product).max())
    return axis


def _strength(gram: Numbers) -> Fraction:
    """Return how much of the votes' variance lies along the main axis."""
    axis = _axis(gram)
    pairs = zip(axis.tolist(), (gram @ axis).tolist(), strict=True)
    return Fraction(sum(a * b for a, b in pairs), int(axis @ axis) or 1)


def _best_cut(positions: list[int]) -> int | None:
    """Return the index that best splits sorted positions in two (2-means); None if all
    are equal.
    """
    n, sums = len(positions), [0, *accumulate(positions)]
    return max(
        (k for k in range(1, n) if positions[k - 1] != positions[k]),
        key=lambda k: Fraction((n * sums[k] - k * sums[n]) ** 2, k * (n - k)),
        default=None,
    )
