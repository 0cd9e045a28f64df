"""Holds the position of each node in the graph view, as columns by node number.

Rules of this file:
1. A position depends only on the node's vector and the beacons. So a new node moves no
   other, and equal vectors have equal positions on all devices.
2. Attachments are placed beside their notes, not by meaning: their names say little,
   and they can be most of the nodes.
3. Only one thread uses a table.
"""

from collections.abc import Mapping, Sequence
from typing import Final

import numpy as np
import numpy.typing as npt

from crdt.graph_layout.layout import Plane
from crdt.graph_layout.placing import place_between
from crdt.graph_layout.plan import LAST, LandRegion, Spot
from crdt.index.adjacency import PRESENT
from crdt.index.energies import energies
from crdt.index.graph_index import VISIBLE, GraphIndex
from crdt.index.quantised_vectors import from_bytes

HALF_LIGHT_ATP: Final = 5.0
"""The energy at which the graph view draws a node at half brightness."""
_REMEMBERED_BYTES: Final = 10
_NOWHERE: Final = 0
_BY_LINKS: Final = 1
_BY_MEANING: Final = 2
type _Numbers = Sequence[int] | npt.NDArray[np.intp]


class LandTable:
    """The positions of all nodes in the graph view."""

    def __init__(self) -> None:
        self._places = np.zeros((1, 2), np.uint16)
        self._ways = np.zeros(1, np.uint8)
        self._regions = np.zeros(1, np.uint8)
        self._types = np.zeros(1, np.uint8)
        self._is_file = np.zeros(1, np.bool_)
        self._beacons = np.zeros((0, 1), np.float32)
        self._beacon_places = np.zeros((0, 2), np.float32)
        self._middles = np.zeros((0, 2), np.float32)
        self._region_ids = np.zeros(1, np.uint8)

    def set_beacons(self, vectors: bytes, places: Sequence[Spot]) -> None:
        """Replace the layout's landmark nodes, and clear all positions."""
        self._beacons = unit_vectors(vectors, len(places))
        self._beacon_places = np.array(places, np.float32).reshape(-1, 2)
        self._ways[:] = _NOWHERE

    def set_regions(self, regions: Sequence[LandRegion]) -> None:
        middles = [each.middle for each in regions]
        self._middles = np.array(middles, np.float32).reshape(-1, 2)
        self._region_ids = np.array([each.id for each in regions] or [0], np.uint8)
        self._regions = self._nearest_regions(self._places)

    def grow(self, length: int) -> None:
        """Make room for all nodes with numbers below `length`."""
        more = length - len(self._ways)
        if more > 0:
            self._places = np.pad(self._places, ((0, more), (0, 0)))
            self._ways = np.pad(self._ways, (0, more))
            self._regions = np.pad(self._regions, (0, more))
            self._types = np.pad(self._types, (0, more))
            self._is_file = np.pad(self._is_file, (0, more))

    def put(self, numbers: Sequence[int], vectors: bytes) -> None:
        """Place nodes by their vectors, which are concatenated."""
        if len(numbers) and len(self._beacons):
            self._set(numbers, self.between(vectors, len(numbers)), _BY_MEANING)

    def remember(self, numbers: Sequence[int], checks: bytes) -> bytes:
        """Serialise the positions of nodes for `recall`, in ten bytes each.

        `numbers` must ascend. `checks` has a two-byte checksum for each node's vector.
        """
        rows = np.array(numbers, "<u4")
        places = self._places[rows].astype("<u2")
        return b"".join((rows.tobytes(), checks, places.tobytes()))

    def recall(
        self, numbers: Sequence[int], checks: bytes, remembered: bytes
    ) -> list[int]:
        """Restore saved positions; return the nodes with new or changed vectors."""
        rows = np.array(numbers, np.int64)
        count = len(remembered) // _REMEMBERED_BYTES
        known = np.frombuffer(remembered, "<u4", count)
        former = np.frombuffer(remembered, "<u2", count, 4 * count)
        places = np.frombuffer(remembered, "<u2", 2 * count, 6 * count).reshape(-1, 2)
        at = np.minimum(np.searchsorted(known, rows), max(count - 1, 0))
        if not count or not len(rows):
            return [*numbers]
        is_same = (known[at] == rows) & (former[at] == np.frombuffer(checks, "<u2"))
        self._set(rows[is_same], places[at[is_same]], _BY_MEANING)
        others: list[int] = rows[~is_same].tolist()
        return others

    def between(self, vectors: bytes, count: int) -> npt.NDArray[np.uint16]:
        """Return the position of each of `count` concatenated vectors."""
        units = unit_vectors(vectors, count)
        return _rounded(place_between(units, self._beacons, self._beacon_places))

    def fix(self, numbers: Sequence[int], places: Sequence[Spot]) -> None:
        """Set the fixed positions of the layout's landmark nodes."""
        if len(numbers):
            self._set(numbers, np.array(places, np.uint16), _BY_MEANING)

    def put_beside(
        self, numbers: npt.NDArray[np.intp], places: npt.NDArray[np.uint16]
    ) -> None:
        """Set the link-based positions of nodes without vectors."""
        self._set(numbers, places, _BY_LINKS)

    def places(self, numbers: Sequence[int]) -> list[Spot | None]:
        """Return the position of each node, None if it has none."""
        rows = self._rows(numbers)
        places, ways = self._places[rows].tolist(), self._ways[rows].tolist()
        return [
            (x, y) if way else None for (x, y), way in zip(places, ways, strict=True)
        ]

    def without_place(self, numbers: npt.NDArray[np.intp]) -> npt.NDArray[np.intp]:
        """Return the given nodes that have no position yet."""
        found: npt.NDArray[np.intp] = numbers[self._ways[numbers] == _NOWHERE]
        return found

    def without_meaning(self, index: GraphIndex) -> npt.NDArray[np.intp]:
        """Return the numbers of visible nodes that are not placed by a vector."""
        states = np.frombuffer(bytes(index.states), np.uint8)[: len(self._ways)]
        is_other = self._ways[: len(states)] != _BY_MEANING
        return np.flatnonzero((states == VISIBLE) & is_other)

    def set_types(self, types: Mapping[int, int]) -> None:
        """Set the types of some nodes, as numbers that the caller gives to them."""
        self._types[[*types]] = [*types.values()]

    def set_files(self, are_files: Mapping[int, bool]) -> None:
        """Set for some nodes whether they are attachments."""
        self._is_file[[*are_files]] = [*are_files.values()]
        self._ways[self._is_file & (self._ways == _BY_MEANING)] = _NOWHERE

    def are_files(self, numbers: npt.NDArray[np.intp]) -> npt.NDArray[np.bool_]:
        """Return for each node whether it is an attachment."""
        found: npt.NDArray[np.bool_] = self._is_file[numbers]
        return found

    def count_ways(self, index: GraphIndex, left_out: Sequence[int]) -> tuple[int, int]:
        """Count the nodes placed by meaning and by links, except `left_out` types."""
        numbers = self._shown(index)
        ways = self._ways[numbers[~np.isin(self._types[numbers], left_out)]]
        by_meaning = int(np.count_nonzero(ways == _BY_MEANING))
        return by_meaning, len(ways) - by_meaning

    def links(
        self, index: GraphIndex, now_ms: int, left_out: Sequence[int], most: int
    ) -> bytes:
        """Pack up to `most` edges for the graph view, the most energetic first,
        skipping nodes of the `left_out` types. Format: docs/reference/api.md.
        """
        edges = index.edges
        is_end = np.zeros(len(self._ways) + 1, np.bool_)  # the last is for newer nodes
        is_end[self._shown(index)] = True
        is_end[:-1] &= ~np.isin(self._types, left_out)
        # Copies, the states first, as the owner's thread may add edges meanwhile.
        states = np.frombuffer(bytes(edges.states), np.uint8)
        present = np.flatnonzero(states == PRESENT)
        columns = edges.sources, edges.targets
        ends = np.stack([np.frombuffer(c[:], np.uint32)[present] for c in columns])
        ends = ends[:, is_end.take(ends, mode="clip").all(0) & (ends[0] != ends[1])]
        dimness = -energies(index, now_ms)[ends].max(0)
        dimness[self._is_file[ends].any(0)] = np.inf
        chosen = np.arange(len(dimness))
        if len(chosen) > most:
            chosen = np.sort(np.argpartition(dimness, most)[:most])
        chosen = chosen[np.argsort(dimness[chosen], kind="stable")]
        header = np.array([len(chosen), len(dimness)], "<u4")
        return header.tobytes() + ends[:, chosen].astype("<u4").tobytes()

    def columns(self, index: GraphIndex, now_ms: int, revision: int) -> bytes:
        """Pack the position, brightness, region and type of all visible nodes into
        binary columns (docs/reference/api.md).
        """
        numbers = self._shown(index)
        places = self._places[numbers]
        alive = energies(index, now_ms)[numbers]
        light = np.rint(LAST * alive / (alive + HALF_LIGHT_ATP))
        return b"".join(
            (
                np.array([len(numbers), revision], "<u4").tobytes(),
                numbers.astype("<u4").tobytes(),
                places[:, 0].astype("<u2").tobytes(),
                places[:, 1].astype("<u2").tobytes(),
                light.astype("<u2").tobytes(),
                self._regions[numbers].tobytes(),
                self._types[numbers].tobytes(),
            )
        )

    def region_sizes(self, index: GraphIndex) -> list[int]:
        """Return how many visible nodes each region has, by its id."""
        regions = self._regions[self._shown(index)]
        sizes: list[int] = np.bincount(regions, minlength=256).tolist()
        return sizes

    def regions_of(self, numbers: Sequence[int]) -> dict[int, int]:
        """Return the id of the region of each node that has a place, by its number."""
        placed = [n for n in numbers if n < len(self._ways) and self._ways[n]]
        ids = self._regions[placed].tolist()
        return dict(zip(placed, ids, strict=True))

    def _shown(self, index: GraphIndex) -> npt.NDArray[np.intp]:
        """Return the numbers of all visible nodes that have a position."""
        states = np.frombuffer(bytes(index.states), np.uint8)[: len(self._ways)]
        is_placed = self._ways[: len(states)] != _NOWHERE
        return np.flatnonzero((states == VISIBLE) & is_placed)

    def _set(self, numbers: _Numbers, places: npt.NDArray[np.uint16], way: int) -> None:
        rows = self._rows(numbers)
        if way == _BY_MEANING:
            is_note = ~self._is_file[rows]
            rows, places = rows[is_note], places[is_note]
        self._places[rows], self._ways[rows] = places, way
        self._regions[rows] = self._nearest_regions(places)

    def _rows(self, numbers: _Numbers) -> npt.NDArray[np.intp]:
        """Return node numbers as an array, and grow the table to include them."""
        rows = np.array(numbers, np.intp)
        if len(rows):
            self.grow(int(rows.max()) + 1)
        return rows

    def _nearest_regions(self, places: npt.NDArray[np.uint16]) -> npt.NDArray[np.uint8]:
        """Return the region to which each place belongs, 0 without any."""
        across, along = places.astype(np.float32).T
        nearest = np.zeros(len(places), np.intp)
        least = np.full(len(places), np.inf, np.float32)
        for at, (x, y) in enumerate(self._middles):
            apart = (across - x) ** 2 + (along - y) ** 2
            is_nearer = apart < least
            nearest[is_nearer], least[is_nearer] = at, apart[is_nearer]
        return self._region_ids[nearest]


def unit_vectors(vectors: bytes, count: int) -> npt.NDArray[np.float32]:
    """Return `count` concatenated vectors with length 1, one per row."""
    floats = from_bytes(vectors, count).astype(np.float32)
    lengths: npt.NDArray[np.float32] = np.linalg.norm(floats, axis=1, keepdims=True)
    lengths = np.maximum(lengths, np.float32(1e-9))
    return floats / lengths


def _rounded(places: Plane) -> npt.NDArray[np.uint16]:
    return np.clip(np.rint(places), 0, LAST).astype(np.uint16)
