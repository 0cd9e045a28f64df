"""Lays out nodes on a plane so that those of similar meaning are close.

This is exact t-SNE (van der Maaten, Hinton, "Visualizing Data using t-SNE", 2008). It
takes some seconds for a thousand nodes, and lets other threads run meanwhile.
"""

from typing import Final

import numpy as np
import numpy.typing as npt

type Plane = npt.NDArray[np.float32]
"""One row of two coordinates per node."""
_PERPLEXITY: Final = 30.0
"""Roughly the number of neighbours that attract a node."""
_ROUNDS: Final = 300
_EARLY_ROUNDS: Final = 100
"""Rounds of early exaggeration: attraction is stronger, so that clusters form."""
_EARLY: Final = 12.0
_FIRST_SPREAD: Final = 1e-2
_USUAL_SPREAD: Final = 0.39
"""The deviation of a finished layout is about this times the root of the count."""
_LEAST: Final = np.float32(1e-12)


def lay_out(units: npt.NDArray[np.float32], start: Plane | None = None) -> Plane:
    """Return a position for each row of unit vectors.

    `start` has their current positions, if any, at any scale. Most then stay nearby.
    """
    count = len(units)
    near = _neighbourhood(np.maximum(2 - 2 * (units @ units.T), 0))
    if start is None:
        places = _principal(units) * np.float32(_FIRST_SPREAD)
    else:
        centred = start - start.mean(axis=0)
        spread = _USUAL_SPREAD * count**0.5 / max(float(centred.std()), 1e-9)
        places = (centred * spread).astype(np.float32)
    step, gains = np.zeros_like(places), np.ones_like(places)
    rate = np.float32(max(count / 12 / 4, 10))
    early = _EARLY if start is None else 1.0
    for number in range(_ROUNDS):
        is_early = number < _EARLY_ROUNDS
        slope = _gradient(places, near, np.float32(early if is_early else 1))
        is_turning = np.sign(slope) == np.sign(step)
        gains = np.maximum(np.where(is_turning, gains * 0.8, gains + 0.2), 0.01)
        step = np.float32(0.5 if is_early else 0.8) * step - rate * gains * slope
        places = (places + step).astype(np.float32)
        places -= places.mean(axis=0)
    return places


def _gradient(places: Plane, near: Plane, pull: np.float32) -> Plane:
    """Return the gradient of the t-SNE cost for each node.

    There is no product of matrices here: the library would start threads for it, and on
    a busy machine they wait for each other.
    """
    across = places[:, :1] - places[:, 0]
    along = places[:, 1:] - places[:, 1]
    closeness = across * across
    closeness += along * along
    closeness += 1
    np.reciprocal(closeness, out=closeness)
    np.fill_diagonal(closeness, 0)
    force = near * pull
    force -= closeness * (1 / closeness.sum())
    force *= closeness
    slope = np.empty_like(places)
    np.einsum("ij,ij->i", force, across, out=slope[:, 0])
    np.einsum("ij,ij->i", force, along, out=slope[:, 1])
    return 4 * slope


def _neighbourhood(apart: Plane) -> Plane:
    """Return the pairwise affinities of nodes, which sum to 1.

    `apart` has their squared distances. Each node gets its own bandwidth, so that all
    have the same perplexity.
    """
    count = len(apart)
    wanted = np.log(min(_PERPLEXITY, max((count - 1) / 3, 1)))
    low, high = np.zeros(count), np.full(count, np.inf)
    narrow = np.ones(count)
    np.fill_diagonal(apart, np.inf)
    apart = apart - apart.min(axis=1, keepdims=True)
    finite = np.where(np.isinf(apart), 0, apart)
    for _ in range(40):
        shares = np.exp(-apart * narrow[:, None])
        total = shares.sum(axis=1)
        entropy = np.log(total) + narrow * (finite * shares).sum(axis=1) / total
        is_wide = entropy > wanted
        low, high = np.where(is_wide, narrow, low), np.where(is_wide, high, narrow)
        narrow = np.where(np.isinf(high), narrow * 2, (low + high) / 2)
    shares /= total[:, None]
    near: npt.NDArray[np.float64] = (shares + shares.T) / (2 * count)
    return np.maximum(near, _LEAST).astype(np.float32)


def _principal(units: npt.NDArray[np.float32]) -> Plane:
    """Return the first two principal components, scaled to standard deviation 1."""
    centred = units - units.mean(axis=0)
    _, axes = np.linalg.eigh(centred.T @ centred)
    places = centred @ axes[:, :-3:-1]
    signs = np.sign(places[np.abs(places).argmax(axis=0), (0, 1)])
    scaled: Plane = places * signs / np.maximum(places[:, :1].std(), _LEAST)
    return scaled
