"""Finds the few pairs of vectors that may be similar, faster than exact arithmetic.

Rules of this file:

1. A sieve never loses a pair that is similar enough. It lets some others through, and
   the caller decides by exact arithmetic. So its floats do not reach any result.
2. Many vectors are first turned so that their first numbers say the most (principal
   components). A sketch has these numbers and the length of the rest. The product of
   two sketches is at least that of the vectors (Cauchy-Schwarz), and is shorter.
"""

from typing import Final

import numpy as np
import numpy.typing as npt

from consensus.rule.exact import ONE

type Directions = npt.NDArray[np.float32]
"""Vectors of about the length 1, one in each row."""
type Places = npt.NDArray[np.intp]

SAMPLE: Final = 2048
"""The number of vectors sampled to choose the projection for sketches."""
SKETCHED_FROM: Final = 2**25
"""The number of pairs from which reducing the vectors' dimensions saves time."""
_MARGIN: Final = 30
"""The prefilter's allowance for rounding, in basis points. Fixed-point unit vectors err
by less than 20 (14 by truncation, 5 by length), and floats by less than 2.
"""
_WIDTH_STEP: Final = 32
_CHECK_COST: Final = 30_000
"""The cost of checking one pair exactly, in multiplications of a block product."""


class Sieve:
    """Lets through pairs with a similarity of about `least` basis points or more."""

    def __init__(self, least: int, sample: Directions | None = None) -> None:
        """Fit the projection of sketches to `sample`; without one, vectors are used
        whole.
        """
        self._least = np.float32((least - _MARGIN) / ONE)
        self._axes: Directions | None = None
        self._width = 0
        if sample is not None:
            self._choose(sample)

    def sketches(self, directions: Directions) -> Directions:
        """Return the sketches (reduced vectors) that `pairs` compares."""
        if self._axes is None:
            return directions
        return _shortened(directions @ self._axes, self._width)

    def pairs(self, left: Directions, right: Directions) -> tuple[Places, Places]:
        """Return the row indices of the pairs that may be similar, sorted by
        left row.
        """
        passed = np.flatnonzero(left @ right.T >= self._least)
        first, second = np.divmod(passed, len(right))
        return first, second

    def _choose(self, sample: Directions) -> None:
        """Choose the width of sketches with which the whole search is fastest."""
        # The axes overfit their training vectors, so test them on the other half.
        making, trying = sample[::2].astype(np.float64), sample[1::2]
        axes = np.linalg.eigh(making.T @ making)[1][:, ::-1].astype(np.float32)
        turned = trying @ axes
        half = len(turned) // 2
        costs = {}
        for width in (*range(_WIDTH_STEP, len(axes), _WIDTH_STEP), len(axes)):
            short = _shortened(turned, width)
            share = np.mean(short[:half] @ short[half:].T >= self._least)
            costs[width] = width + _CHECK_COST * float(share)
        self._width = min(costs, key=costs.__getitem__)
        self._axes = axes if self._width < len(axes) else None


def _shortened(turned: Directions, width: int) -> Directions:
    """Cut each vector to `width` numbers: its leading components, and the norm of the
    rest.
    """
    short = turned[:, :width].copy()
    short[:, -1] = np.linalg.norm(turned[:, width - 1 :], axis=1)
    return short
