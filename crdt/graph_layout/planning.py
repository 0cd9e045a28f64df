"""Plans the graph view: chooses landmark nodes, lays them out, and finds regions."""

from collections.abc import Sequence
from typing import Final

import msgspec
import numpy as np
import numpy.typing as npt

from crdt.graph_layout.land_table import unit_vectors
from crdt.graph_layout.layout import Plane, lay_out
from crdt.graph_layout.placing import place_between
from crdt.graph_layout.plan import (
    LAST,
    MAX_BEACONS,
    MIDDLE,
    Beacon,
    LandPlan,
    LandRegion,
    Spot,
)

_BY_ENERGY: Final = 4
"""One in this many beacons is chosen by energy; the rest are an even sample."""
_HALF_WIDTH: Final = 30_000.0
_OUTLIERS: Final = 99.5
"""Percentage of nodes that the scaled layout must fit within `_HALF_WIDTH`."""
_LEAST_NAMED: Final = 24
"""Minimum number of nodes for a layout with regions."""
_THOUGHTS_A_REGION: Final = 12
_MOST_REGIONS: Final = 16
_ROUNDS: Final = 30


class Laid(msgspec.Struct, frozen=True):
    """A new layout plan, with the input nodes of each region."""

    plan: LandPlan
    members: Sequence[Sequence[int]]
    """For each region, indices into the input nodes."""


class Unplanned(msgspec.Struct, frozen=True):
    """The nodes to lay out, as parallel sequences."""

    vectors: bytes
    energies: Sequence[float]
    key_hashes: Sequence[int]
    places: Sequence[Spot]
    """Current positions; empty at the first layout."""


def draw_plan(thoughts: Unplanned, total: int, former: Sequence[LandRegion]) -> Laid:
    """Return a new layout plan from a sample of a graph's `total` nodes.

    It starts from their current positions, if any, and `former` regions keep their ids.
    """
    units = unit_vectors(thoughts.vectors, len(thoughts.energies))
    chosen = _beacons(np.array(thoughts.energies), MAX_BEACONS)
    before = None
    if thoughts.places:
        before = np.array(thoughts.places, np.float32)[chosen]
    laid = _fit_to_view(lay_out(units[chosen], before), is_first=before is None)
    everywhere = place_between(units, units[chosen], laid)
    everywhere[chosen] = laid
    beacons = [
        Beacon(thoughts.key_hashes[at], (x, y))
        for at, (x, y) in zip(chosen.tolist(), _spots(laid), strict=True)
    ]
    starts = [each.middle for each in former]
    if starts and thoughts.places:
        # A region follows its nodes, which spread if attachments took up space before.
        stood = np.array(thoughts.places, np.float32)
        nearest = _apart(stood, np.array(starts, np.float32)).argmin(axis=0)
        starts = [(x, y) for x, y in _spots(everywhere[nearest])]
    middles, belongs = _regions(everywhere, starts)
    ids = _ids(former, len(middles))
    regions: list[LandRegion] = []
    members: list[Sequence[int]] = []
    for at, (x, y) in enumerate(_spots(middles)):
        mine: list[int] = np.flatnonzero(belongs == at).tolist()
        if mine:
            regions.append(LandRegion(ids[at], "", (x, y)))
            members.append(mine)
    return Laid(LandPlan(total, beacons, regions), members)


def _spots(places: Plane) -> list[list[int]]:
    spots: list[list[int]] = np.rint(places).astype(int).tolist()
    return spots


def _beacons(energies: npt.NDArray[np.float64], most: int) -> npt.NDArray[np.intp]:
    """Return the indices of landmark nodes: the most energetic, then an even sample."""
    count = len(energies)
    if count <= most:
        return np.arange(count)
    shuffled = np.random.default_rng(0).permutation(count)
    order = shuffled[np.argsort(-energies[shuffled], kind="stable")]
    lively = order[: most // _BY_ENERGY]
    drawn = shuffled[~np.isin(shuffled, lively)][: most - len(lively)]
    return np.sort(np.concatenate((lively, drawn)))


def _fit_to_view(places: Plane, *, is_first: bool) -> Plane:
    """Return a layout centred and scaled to the graph view's coordinates."""
    if is_first and len(places) > 1:
        # The longer axis is horizontal, like a screen's.
        centred = places - places.mean(axis=0)
        places = centred @ np.linalg.eigh(centred.T @ centred)[1][:, ::-1]
    middle = (places.max(axis=0) + places.min(axis=0)) / 2
    reach = np.percentile(np.abs(places - middle).max(axis=1), _OUTLIERS)
    scaled = (places - middle) * (_HALF_WIDTH / max(float(reach), 1e-9)) + MIDDLE
    clipped: Plane = np.clip(scaled, 0, LAST).astype(np.float32)
    return clipped


def _regions(
    places: Plane, former: Sequence[Spot]
) -> tuple[Plane, npt.NDArray[np.intp]]:
    """Return the centres of the regions, and the region of each position.

    This is k-means. It starts from the `former` centres, and puts each further centre
    far from the others.
    """
    if len(places) < _LEAST_NAMED:
        return np.zeros((0, 2), np.float32), np.zeros(len(places), np.intp)
    wanted = round((len(places) / _THOUGHTS_A_REGION) ** 0.5)
    wanted = max(min(wanted, _MOST_REGIONS), len(former))
    middles = np.array(former or places.mean(axis=0, keepdims=True), np.float32)
    while len(middles) < wanted:
        farthest = _apart(places, middles).min(axis=1).argmax()
        middles = np.vstack((middles, places[farthest]))
    for _ in range(_ROUNDS):
        belongs = _apart(places, middles).argmin(axis=1)
        for at in range(len(middles)):
            if (belongs == at).any():
                middles[at] = places[belongs == at].mean(axis=0)
    # Put a region's name at the node nearest to its centre, not in empty space.
    middles = places[_apart(places, middles).argmin(axis=0)]
    return middles, _apart(places, middles).argmin(axis=1)


def _apart(places: Plane, middles: Plane) -> Plane:
    squares: Plane = ((places[:, None] - middles[None]) ** 2).sum(axis=2)
    return squares


def _ids(former: Sequence[LandRegion], count: int) -> list[int]:
    """Return `count` region ids: first the former ones, then new ones."""
    known = [each.id for each in former][:count]
    free = (number for number in range(1, LAST) if number not in known)
    return known + [next(free) for _ in range(count - len(known))]
