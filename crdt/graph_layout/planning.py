"""Makes a plan of the land: chooses beacons, lays them out, and finds regions."""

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
"""One beacon in so many is there for its energy, the others cover the land evenly."""
_HALF_WIDTH: Final = 30_000.0
_OUTLIERS: Final = 99.5
"""So many of a hundred thoughts lie within the half width."""
_LEAST_NAMED: Final = 24
"""With fewer thoughts there are only islands, and no regions."""
_THOUGHTS_A_REGION: Final = 12
_MOST_REGIONS: Final = 16
_ROUNDS: Final = 30


class Laid(msgspec.Struct, frozen=True):
    """A new plan, and which of the thoughts that were given belong to each region."""

    plan: LandPlan
    members: Sequence[Sequence[int]]
    """Positions, for each region."""


class Unplanned(msgspec.Struct, frozen=True):
    """Some thoughts that are to be laid out, the same position in each field."""

    vectors: bytes
    energies: Sequence[float]
    key_hashes: Sequence[int]
    places: Sequence[Spot]
    """Where they stand now; empty at the first layout."""


def draw_plan(thoughts: Unplanned, total: int, former: Sequence[LandRegion]) -> Laid:
    """Return a new plan for a land of `total` thoughts, of which some are given.

    If they have places, the layout begins there, and `former` regions keep their ids.
    """
    units = unit_vectors(thoughts.vectors, len(thoughts.energies))
    chosen = _beacons(np.array(thoughts.energies), MAX_BEACONS)
    before = None
    if thoughts.places:
        before = np.array(thoughts.places, np.float32)[chosen]
    laid = _on_land(lay_out(units[chosen], before), is_first=before is None)
    everywhere = place_between(units, units[chosen], laid)
    everywhere[chosen] = laid
    beacons = [
        Beacon(thoughts.key_hashes[at], (x, y))
        for at, (x, y) in zip(chosen.tolist(), _spots(laid), strict=True)
    ]
    starts = [each.middle for each in former]
    if starts and thoughts.places:
        # A region follows its thoughts, which spread if attachments took room before.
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
    """Return the positions of the beacons: the most energetic, then an even sample."""
    count = len(energies)
    if count <= most:
        return np.arange(count)
    shuffled = np.random.default_rng(0).permutation(count)
    order = shuffled[np.argsort(-energies[shuffled], kind="stable")]
    lively = order[: most // _BY_ENERGY]
    drawn = shuffled[~np.isin(shuffled, lively)][: most - len(lively)]
    return np.sort(np.concatenate((lively, drawn)))


def _on_land(places: Plane, *, is_first: bool) -> Plane:
    """Return a layout in the units of the land, its middle in the middle of it."""
    if is_first and len(places) > 1:
        # The longer side lies level, as screens do.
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
    """Return the middles of the regions, and to which one each place belongs.

    These are groups on the map (k-means). It begins with the middles of `former`, and
    each further one begins where no other is near.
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
    # A name stands on land: at the thought that is nearest to the middle.
    middles = places[_apart(places, middles).argmin(axis=0)]
    return middles, _apart(places, middles).argmin(axis=1)


def _apart(places: Plane, middles: Plane) -> Plane:
    squares: Plane = ((places[:, None] - middles[None]) ** 2).sum(axis=2)
    return squares


def _ids(former: Sequence[LandRegion], count: int) -> list[int]:
    """Return the ids of so many regions: first the former ones, then new ones."""
    known = [each.id for each in former][:count]
    free = (number for number in range(1, LAST) if number not in known)
    return known + [next(free) for _ in range(count - len(known))]
