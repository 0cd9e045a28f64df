"""Finds the two main sides among thousands of voters, in whole numbers.

The method is that of `sides`, but the axis is one of texts, and no
product of the table with itself is formed. So time and memory grow with the number of
votes, not with the square of the voters.
"""

from collections.abc import Collection
from fractions import Fraction
from math import isqrt
from typing import Final

import numpy as np

from consensus.opinions.migrations.sides import (
    MARGIN,
    SCALE,
    SHUFFLES,
    STEPS,
    UNIT,
    VALUES,
    Sides,
    centred_votes,
    cut_in_two,
    shuffled_votes,
)
from consensus.opinions.stances import Stance, Stances
from consensus.opinions.voters import votes_by_author
from consensus.records.contribution import Author
from consensus.rule.exact import Numbers, divided

_VALUES: Final = {**VALUES, Stance.PASS: 0}
"""A pass is a neutral vote, as in Polis: it tells something if most others affirm."""


class SparseVoteTable:
    """A sparse table of votes, centred on the mean of each text."""

    def __init__(self, stances: Stances, voters: Collection[Author]) -> None:
        cast = votes_by_author(stances)
        self.voters: Final = sorted(voters)
        self._cast = [cast[each] for each in self.voters]
        centred = centred_votes(stances, self.voters, _VALUES)
        self._columns, self._rows, self._values = centred
        self._text_starts = np.flatnonzero(np.diff(self._columns, prepend=-1))

    def split(self) -> Sides | None:
        """Split voters along the first principal component; None if all vote alike."""
        lengths = np.array([isqrt(UNIT * each) for each in self._cast], np.int64)
        along = self._by_voter(self._values, self._axis(self._values))
        return cut_in_two(self.voters, divided(along, lengths).tolist())

    def beats_chance(self) -> bool:
        """Whether the votes' main axis is clearly stronger than in all shuffles of them
        (a permutation test).
        """
        real = self._strength(self._values)
        shuffles = (
            shuffled_votes(self._columns, self._values, number)
            for number in range(SHUFFLES)
        )
        return all(real > MARGIN * self._strength(each) for each in shuffles)

    def _axis(self, values: Numbers) -> Numbers:
        """Return the first principal component over texts, by power iteration."""
        squares = self._by_text(values * values)
        axis = np.zeros(len(squares), np.int64)
        if squares.any():
            axis[squares.argmax()] = SCALE
            for _ in range(STEPS):
                along = _scaled(self._by_voter(values, axis))
                axis = _scaled(self._by_text(values * along[self._rows]))
        return axis

    def _by_text(self, numbers: Numbers) -> Numbers:
        sums: Numbers = np.add.reduceat(numbers, self._text_starts)
        return sums

    def _by_voter(self, values: Numbers, axis: Numbers) -> Numbers:
        # Each product is below 2 ** 22, so sums stay below 2 ** 53: floats are exact.
        products = values * axis[self._columns]
        return np.bincount(self._rows, products, len(self.voters)).astype(np.int64)

    def _strength(self, values: Numbers) -> Fraction:
        """Return the votes' variance along their first principal component."""
        axis = self._axis(values)
        along: list[int] = self._by_voter(values, axis).tolist()
        return Fraction(sum(each * each for each in along), int(axis @ axis) or 1)


def _scaled(numbers: Numbers) -> Numbers:
    return divided(numbers * SCALE, int(np.abs(numbers).max()) or 1)
