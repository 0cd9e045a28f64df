"""Computes the energies of all nodes at once, and finds the most energetic ones."""

from collections.abc import Mapping, Sequence
from typing import Final

import numpy as np
import numpy.typing as npt

from crdt.graph.energy import HALF_LIFE, HOUR_MS, LANDMARK_MS
from crdt.index.graph_index import VISIBLE, GraphIndex

type Energies = npt.NDArray[np.float64]
_MOST_EXPONENT: Final = 1000
"""Cap on log2 of an energy, so that a clock far ahead causes no overflow."""


def energies(index: GraphIndex, now_ms: int) -> Energies:
    """Return the ATP of each node by number, 0 for nodes that are not visible."""
    # A slice is a copy, so the owner's thread can go on adding nodes.
    landmarks = np.frombuffer(index.landmarks[:])
    states = np.frombuffer(bytes(index.states), np.uint8)
    count = min(len(landmarks), len(states))
    age = (now_ms - LANDMARK_MS) / (HALF_LIFE * HOUR_MS)
    found = np.exp2(np.minimum(landmarks[:count] - age, _MOST_EXPONENT))
    for number in index.shares.copy():
        if number < count:
            found[number] = index.atp(number, now_ms)
    found[states[:count] != VISIBLE] = 0
    return found


def energies_of_groups(
    index: GraphIndex, groups: Mapping[str, Sequence[int]], rest: str, now_ms: int
) -> Mapping[str, tuple[int, float]]:
    """Return how many visible nodes each group has, and the sum of their ATP.

    `groups` has numbers of nodes by group; all others belong to the group `rest`.
    """
    found = energies(index, now_ms)
    is_left = np.frombuffer(bytes(index.states), np.uint8)[: len(found)] == VISIBLE
    sums: dict[str, tuple[int, float]] = {}
    for name, numbers in groups.items():
        rows = np.array(numbers, np.intp)
        rows = rows[rows < len(found)]  # the others are newer than the energies
        sums[name] = int(is_left[rows].sum()), float(found[rows].sum())
        is_left[rows], found[rows] = False, 0
    sums[rest] = int(is_left.sum()), float(found.sum())
    return sums


def most_alive(
    found: Energies, changed: Mapping[int, float], limit: int
) -> list[tuple[int, float]]:
    """Return (number, ATP) of the nodes with the most energy, the greatest first.

    `found` has the ATP by node number. `changed` overwrites its non-zero entries.
    """
    for number, atp in changed.items():
        if number < len(found) and found[number]:
            found[number] = atp
    order = np.argsort(-found, kind="stable")[:limit]
    return [
        (number, float(found[number])) for number in order.tolist() if found[number]
    ]
