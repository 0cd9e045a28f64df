"""Partitions the vectors of one model into cells, each vector by its nearest centre.

Rule: the nearest cells are computed in integers, so a relay and a device agree.
Splitting a cell need not be deterministic, because only one process does it.
"""

from collections.abc import Mapping, Sequence
from typing import Final, Self

import numpy as np
import numpy.typing as npt

from consensus.rule.exact import Rows, products, similarities, squares
from crdt.index.quantised_vectors import from_bytes, quantise

COPIES: Final = 4
"""The number of cells that store each topic, so that clusters can cross
cell borders.
"""
SEARCHED: Final = 32
"""The number of cells that a search reads."""
_AT_ONCE: Final = 2**21
"""The maximum number of similarities in memory."""
_IDS: Final = 2**31
_ROUNDS: Final = 12
_LEAST_SHARE: Final = 0.05
"""The minimum share of a cell's vectors on each side of a split."""


class CellCentres:
    """The centroids of collective map cells or search tree branches, by id."""

    def __init__(self, centres: Mapping[int, bytes]) -> None:
        """`centres` has at least one vector, by id."""
        self.ids = np.array([*centres], np.int64)
        self.rows = rows_of([*centres.values()])
        self.squares = squares(self.rows)

    @classmethod
    def joined(cls, parts: Sequence[Self]) -> Self:
        """Return the union of the centres in `parts`, which must not be empty."""
        whole = cls.__new__(cls)
        whole.ids = np.concatenate([each.ids for each in parts])
        whole.rows = np.concatenate([each.rows for each in parts])
        whole.squares = np.concatenate([each.squares for each in parts])
        return whole

    def __len__(self) -> int:
        return len(self.ids)

    def nearest(self, vectors: Sequence[bytes], count: int) -> list[list[int]]:
        """Return the ids of the `count` nearest centres for each vector; the smaller id
        wins ties.
        """
        found: list[list[int]] = []
        ids, step = self.ids, max(1, _AT_ONCE // len(self))
        count = min(count, len(ids))
        for first in range(0, len(vectors), step):
            rows = rows_of(vectors[first : first + step])
            near = similarities(
                products(rows, self.rows), squares(rows)[:, None], self.squares
            )
            order = ids - near * _IDS  # no two are equal
            best = np.argpartition(order, count - 1, axis=1)[:, :count]
            ranks = np.take_along_axis(order, best, axis=1).argsort(axis=1)
            found += ids[np.take_along_axis(best, ranks, axis=1)].tolist()
        return found


def split_centres(vectors: Sequence[bytes], most: int) -> list[bytes]:
    """Split vectors recursively; return centres with about `most` vectors or fewer
    each.

    The result is empty if there are at most `most` vectors, or all are alike.
    """
    pair = halves(vectors) if len(vectors) > most else None
    if pair is None:
        return []
    found = []
    for centre, places in zip(pair, _sides(vectors, pair), strict=True):
        part = [vectors[at] for at in places]
        can_go_on = len(part) < len(vectors)
        found += (can_go_on and split_centres(part, most)) or [centre]
    return found


def grouped(vectors: Sequence[bytes], most: int) -> list[tuple[bytes, list[int]]]:
    """Cluster vectors into groups of at most `most`; return (centroid, indices)."""
    if len(vectors) <= most:
        mean = _units(vectors).sum(axis=0, keepdims=True)
        centre = quantise(mean).tobytes() if mean.any() else vectors[0]
        return [(centre, [*range(len(vectors))])]
    pair = halves(vectors)
    sides = _sides(vectors, pair) if pair else ([], [])
    if not all(sides):
        sides = [*range(0, len(vectors), 2)], [*range(1, len(vectors), 2)]
    return [
        (centre, [side[at] for at in places])
        for side in sides
        for centre, places in grouped([vectors[at] for at in side], most)
    ]


def _sides(
    vectors: Sequence[bytes], pair: tuple[bytes, bytes]
) -> tuple[list[int], list[int]]:
    """Return the indices of the vectors that are nearer to each of two centres."""
    sides: tuple[list[int], list[int]] = [], []
    for at, (side, _) in enumerate(best_matches(vectors, pair)):
        sides[side].append(at)
    return sides


def _units(vectors: Sequence[bytes]) -> npt.NDArray[np.float32]:
    units = rows_of(vectors).astype(np.float32)
    units /= np.linalg.norm(units, axis=1, keepdims=True)
    return units


def halves(vectors: Sequence[bytes]) -> tuple[bytes, bytes] | None:
    """Return two centres for the vectors of a cell (k-means); None if all are alike."""
    units = _units(vectors)
    centred = units - units.mean(axis=0)
    axis = centred[np.linalg.norm(centred, axis=1).argmax()]
    for _ in range(_ROUNDS):  # k-means begins with a cut across the longest axis
        axis = (centred @ axis) @ centred
        axis /= max(float(np.linalg.norm(axis)), 1e-9)
    is_second = centred @ axis > np.median(centred @ axis)
    best = None
    for _ in range(_ROUNDS):
        if not _LEAST_SHARE <= is_second.mean() <= 1 - _LEAST_SHARE:
            break
        centres = np.stack([units[~is_second].sum(0), units[is_second].sum(0)])
        centres /= np.maximum(np.linalg.norm(centres, axis=1, keepdims=True), 1e-9)
        is_second = (units @ centres.T).argmax(axis=1) == 1
        if _LEAST_SHARE <= is_second.mean() <= 1 - _LEAST_SHARE:
            best = centres
    if best is None:
        return None
    first, second = quantise(best)
    is_apart = first.any() and second.any() and (first != second).any()
    return (first.tobytes(), second.tobytes()) if is_apart else None


def vector_of(centroid: Sequence[float]) -> bytes:
    """Quantise a centroid to a record's int8 vector, whose largest magnitude is 127."""
    return quantise(np.array([centroid], np.float32)).tobytes()


def closest(
    vector: bytes, others: Sequence[bytes], count: int
) -> list[tuple[int, int]]:
    """Return (index, similarity in basis points) of the most similar of `others`."""
    if not others:
        return []
    row, rows = rows_of([vector]), rows_of(others)
    near = similarities(products(row, rows), squares(row), squares(rows))[0]
    best: list[int] = np.argsort(-near, kind="stable")[:count].tolist()
    return [(at, int(near[at])) for at in best]


def best_matches(
    vectors: Sequence[bytes], others: Sequence[bytes]
) -> list[tuple[int, int]]:
    """Return for each vector (index, similarity) of the most similar of `others`."""
    found: list[tuple[int, int]] = []
    columns, step = rows_of(others), max(1, _AT_ONCE // max(len(others), 512))
    for first in range(0, len(vectors), step):
        rows = rows_of(vectors[first : first + step])
        near = similarities(
            products(rows, columns), squares(rows)[:, None], squares(columns)
        )
        best = near.max(axis=1).astype(int).tolist()
        found += zip(near.argmax(axis=1).tolist(), best, strict=True)
    return found


def rows_of(vectors: Sequence[bytes]) -> Rows:
    """Stack one or more vectors as the rows of a matrix."""
    return from_bytes(b"".join(vectors), len(vectors))
