"""Fits a latent class model to votes for and against, by EM in whole numbers.

Specification: docs/protocol/opinions.md. Sums go through floats only where they stay
below 2 ** 53 and so are exact. Every machine therefore gets the same result.
"""

from collections.abc import Iterator
from typing import Final

import numpy as np

from consensus.rule.exact import Numbers

ONE: Final = 1024
"""The probability 1 in fixed point."""
_LOG: Final = np.array(
    [0, *((n**64).bit_length() - 1 for n in range(1, ONE + 1))], np.int64
)
"""A table of floor(64 * log2(n)) for n up to `ONE`; 0 for n = 0."""
_POWER: Final = np.searchsorted(_LOG[1:], np.arange(-1, _LOG[ONE] + 1), side="right")
"""The inverse table of `_LOG`, for the logarithms from -1 on."""
_PRIOR: Final = 2
"""The number of pseudo-votes, at the overall mean, that smooth each class."""
_EM_STEPS: Final = 12
_AXIS_STEPS: Final = 16


class VoteMatrix:
    """A sparse table of votes. Voters and texts are numbered from 0."""

    def __init__(
        self, voters: Numbers, texts: Numbers, is_for: Numbers, shape: tuple[int, int]
    ) -> None:
        """The arrays have one entry per vote; `is_for` is 1 or 0. `shape` is the number
        of voters and of texts.
        """
        self.voters: Final = voters
        self.texts: Final = texts
        self.is_for: Final = is_for
        self.shape: Final = shape
        self.cells: Final = 2 * texts + is_for

    def part(self, chosen: Numbers) -> VoteMatrix:
        """Return a matrix with only the votes at the indices `chosen`."""
        return VoteMatrix(
            self.voters[chosen], self.texts[chosen], self.is_for[chosen], self.shape
        )

    def by_voter(self, values: Numbers) -> Numbers:
        """Sum `values`, which has one entry per vote, for each voter."""
        return _sums(self.voters, values, self.shape[0])

    def tally(self, weights: Numbers) -> Numbers:
        """Return (against, for) of each text, given a weight of each voter."""
        return _sums(self.cells, weights[self.voters], 2 * self.shape[1]).reshape(-1, 2)


class LatentClasses:
    """Classes of voters, each with a probability of voting for each text."""

    def __init__(self, votes: VoteMatrix, shares: Numbers) -> None:
        """Fit the classes, starting from each voter's share in each class."""
        self._votes = votes
        self.shares = shares
        """The membership probabilities, by class and voter."""
        tally = votes.tally(np.ones(votes.shape[0], np.int64))
        overall = ONE * (tally[:, 1] + 1) // (tally.sum(1) + 2)
        for _ in range(_EM_STEPS if len(shares) > 1 else 1):
            tallies = np.array([*map(votes.tally, self.shares)])
            chance = (
                ONE
                * (tallies[..., 1] + _PRIOR * overall)
                // (tallies.sum(2) + _PRIOR * ONE)
            )
            chance = chance.clip(1, ONE - 1)
            self._chances = np.stack((ONE - chance, chance), 2).reshape(len(shares), -1)
            self.shares = self.shares_of(votes)

    def shares_of(self, votes: VoteMatrix) -> Numbers:
        """Return each voter's posterior probability of belonging to each class."""
        sizes = _LOG[self.shares.sum(1) // self.shares.shape[1]]
        fits = np.array([votes.by_voter(_LOG[e][votes.cells]) for e in self._chances])
        fits += sizes[:, None]
        weights = _POWER[(fits - fits.max(0) + _LOG[ONE] + 1).clip(0)]
        shares: Numbers = ONE * weights // weights.sum(0)
        return shares

    def loss(self, held_out: VoteMatrix) -> Numbers:
        """Return each voter's log loss on their held-out votes."""
        parts = self.shares[:, held_out.voters] * self._chances[:, held_out.cells]
        return held_out.by_voter(_LOG[ONE] - _LOG[parts.sum(0) // ONE])

    def split(self) -> LatentClasses:
        """Return a model with one more class, by splitting the class with the strongest
        main axis.
        """
        votes, (classes, _) = self._votes, self.shares.shape
        labels, size = self.shares.argmax(0), classes * votes.shape[1]
        own = labels[votes.voters]
        columns = own * votes.shape[1] + votes.texts
        residuals = ONE * votes.is_for - self._chances[own, 2 * votes.texts + 1]
        along = np.zeros(len(labels), np.int64)
        squares = _sums(columns, residuals**2, size).reshape(classes, -1)
        axes = np.zeros_like(squares)
        axes[range(classes), squares.argmax(1)] = ONE
        for _ in range(_AXIS_STEPS):
            along = votes.by_voter(residuals * axes.ravel()[columns]) // ONE
            axes = _sums(columns, residuals * along[votes.voters], size).reshape(
                classes, -1
            )
            axes = ONE * axes // np.abs(axes).max(1, keepdims=True).clip(1)
        halves = 2 * columns + (along > 0)[votes.voters]
        counts = np.bincount(halves, minlength=2 * size) + _PRIOR
        explained = _sums(halves, residuals, 2 * size) ** 2 // counts
        chosen = explained.reshape(classes, -1).sum(1).argmax()
        labels[(labels == chosen) & (along > 0)] = classes
        return LatentClasses(
            votes, ONE * np.eye(classes + 1, dtype=np.int64)[:, labels]
        )


def growing_classes(votes: VoteMatrix) -> Iterator[LatentClasses]:
    """Yield the models with one class, two classes, and so on."""
    model = LatentClasses(votes, np.full((1, votes.shape[0]), ONE, np.int64))
    while True:
        yield model
        model = model.split()


def _sums(indices: Numbers, values: Numbers, size: int) -> Numbers:
    return np.bincount(indices, values, size).astype(np.int64)
