"""Samples the voices (circles' topics) of a cell, as input for the consensus rule.

The rule compares all pairs, so it cannot take the 20,000 voices of a popular idea. It
gets a sample of them, and all voices of the other ideas.

Rule: every machine chooses the same, because others recompute nodes from the sample.
"""

from collections.abc import Sequence
from typing import Final

import numpy as np
import numpy.typing as npt

from consensus.collective.cells import rows_of
from consensus.collective.voices import MAP_PRESETS, Voice
from consensus.rule.exact import ONE, Rows, products, squares

MAX_NEIGHBOURS: Final = 200
"""A vector is left out if the sample already has this number of its neighbours."""
_BLOCK: Final = 256


def sample_of(voices: Sequence[Voice]) -> list[Voice]:
    """Return the sample of a cell's topics to cluster, sorted by reference."""
    if not voices:
        return []
    ordered = sorted(voices, key=lambda each: each.record.reference)
    star = MAP_PRESETS[ordered[0].record.model].value.star
    chosen = sampled([each.record.vector for each in ordered], star)
    return [ordered[at] for at in chosen]


def sampled(
    vectors: Sequence[bytes], least: int, most: int = MAX_NEIGHBOURS
) -> list[int]:
    """Return the indices of a sample that skips each vector with `most` sampled
    neighbours. Neighbours have a similarity of at least `least`.
    """
    if len(vectors) <= most:
        return [*range(len(vectors))]
    rows = rows_of(vectors)
    chosen: list[int] = []
    for first in range(0, len(rows), _BLOCK):
        block = rows[first : first + _BLOCK]
        counts = _are_neighbours(block, rows[chosen], least).sum(axis=1)
        within = _are_neighbours(block, block, least)
        for at in np.flatnonzero(counts < most).tolist():
            if counts[at] < most:
                chosen.append(first + at)
                counts += within[at]
    return chosen


def _are_neighbours(left: Rows, right: Rows, least: int) -> npt.NDArray[np.bool_]:
    # The products are exact, and IEEE 754 fixes the rounding of all other steps.
    bounds = np.outer(_lengths(left) * np.float32(least / ONE), _lengths(right))
    return products(left, right) >= bounds


def _lengths(rows: Rows) -> npt.NDArray[np.float32]:
    return np.sqrt(squares(rows).astype(np.float32))
