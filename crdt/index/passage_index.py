"""Finds candidates among the passages of long bodies, by signs of vectors in memory.

The number of a passage is `node << PLACE_BITS | place in the body`. Such numbers are
sparse, so each passage has a slot here, which takes 57 bytes.

Rule: one thread writes, any may read. Results are candidates only.
"""

from collections.abc import Sequence
from typing import Final

import numpy as np

from crdt.index.sign_index import SignIndex

PLACE_BITS: Final = 9
_FIRST_CAPACITY: Final = 1_024


class PassageIndex:
    """Signs of vectors by the number of a passage."""

    def __init__(self) -> None:
        self._signs = SignIndex()
        self._numbers = np.zeros(_FIRST_CAPACITY, np.int64)
        """The passage in each slot, 0 if there is none."""

    @property
    def count(self) -> int:
        return self._signs.count

    def put(self, numbers: Sequence[int], vectors: bytes) -> None:
        """Add passages that are not there yet; `vectors` has theirs concatenated."""
        free = np.flatnonzero(self._numbers == 0)[: len(numbers)]
        if len(free) < len(numbers):
            grown = np.zeros(2 * len(self._numbers) + len(numbers), np.int64)
            grown[: len(self._numbers)] = self._numbers
            self._numbers = grown
            free = np.flatnonzero(grown == 0)[: len(numbers)]
        self._numbers[free] = numbers
        self._signs.put(free, vectors)

    def remove(self, nodes: Sequence[int]) -> None:
        """Remove all passages of these nodes."""
        if not nodes or not self.count:
            return
        slots = np.flatnonzero(np.isin(self._numbers >> PLACE_BITS, nodes))
        self._signs.remove(slots)
        self._numbers[slots] = 0

    def candidates(self, query: bytes, states: bytes, count: int) -> list[int]:
        """Return the numbers of at most `count` passages that are probably the nearest.

        `states` has one byte per node number: 1 if the node may be found.
        """
        numbers = self._numbers
        by_node = np.frombuffer(states, np.uint8)
        allowed = by_node.take(numbers >> PLACE_BITS, mode="clip").tobytes()
        slots = self._signs.candidates(query, allowed, count)
        found: list[int] = numbers[slots].tolist()
        return found
