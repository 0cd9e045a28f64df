"""Interpolates a node's position from the most similar beacons (landmark nodes)."""

from typing import Final

import numpy as np
import numpy.typing as npt

from crdt.graph_layout.layout import Plane

_SQUARINGS: Final = 6
"""A landmark node's weight is its cosine, squared this many times. So only the nearest
landmarks count, which is faster than selecting them.
"""
_LEAST: Final = np.float32(1e-3)
_AT_ONCE: Final = 1_024


def place_between(
    units: npt.NDArray[np.float32], beacons: npt.NDArray[np.float32], places: Plane
) -> Plane:
    """Return the interpolated position of each row of `units`.

    `beacons` has the unit vectors of the landmark nodes, and `places` their positions.
    """
    found = np.empty((len(units), 2), np.float32)
    for first in range(0, len(units), _AT_ONCE):
        weights = units[first : first + _AT_ONCE] @ beacons.T
        np.maximum(weights, _LEAST, out=weights)
        # Only ratios matter, and small numbers would underflow at this power.
        weights /= weights.max(axis=1, keepdims=True)
        for _ in range(_SQUARINGS):
            np.multiply(weights, weights, out=weights)
        total = weights.sum(axis=1, keepdims=True)
        found[first : first + _AT_ONCE] = (weights @ places) / total
    return found
