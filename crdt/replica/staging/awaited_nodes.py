"""Sums up what edges count for that wait for a node, while a checkpoint is installed.

An edge often comes before the node at its other end. It counts when both are visible.
Without these sums, it would be read from the store and hashed once more then.

Rules of this file:
1. A sum has all edges between its node, which is hidden, and visible ones, from a
   certain edge on. The edges before that are looked at one by one.
2. Whoever changes an edge or shows or hides a node in any other way than by
   `new_content` says so by `forget`. Then all edges of the node are looked
   at one by one.
"""

import sys
from collections.abc import Iterable
from typing import Final

import msgspec

_MOST: Final = 600_000
"""So many sums take about 100 MB. A million nodes with two edges each need 330,000."""
_COUNT_BITS: Final = 32


class AwaitedNodes(msgspec.Struct):
    """The sums, by node number."""

    _first_edge: int | None = None
    """None while no checkpoint is installed: then there are no sums."""
    _sums: dict[int, int] = {}
    """Per node, the sum of the digest elements of the edges that wait for it.

    The last bits count the edges: one number takes less memory than two.
    """
    _forgotten: set[int] = set()

    @property
    def is_used(self) -> bool:
        """Whether a checkpoint is being installed."""
        return self._first_edge is not None

    def begin(self, first_edge: int) -> None:
        """Begin anew with the edges from this number on."""
        self._first_edge = first_edge
        self._sums = {}
        self._forgotten = set()

    def end(self) -> None:
        """Keep no sums any more."""
        self.begin(0)
        self._first_edge = None

    def add(self, edges: Iterable[tuple[int, int]]) -> None:
        """Note new edges between a hidden node and a visible one: (node, element)."""
        sums = self._sums
        if self.is_used:
            for node, element in edges:
                sums[node] = sums.get(node, 0) + (element << _COUNT_BITS | 1)

    def forget(self, nodes: Iterable[int]) -> None:
        """Note that the sums of some nodes may be wrong from now on."""
        if self.is_used:
            self._forgotten.update(nodes)

    def take(self, node: int) -> tuple[int, int, int]:
        """Return the sum of a node that becomes visible.

        Returns (number of edges, sum of their elements, end): edges of the node with
        numbers below `end` are not in it.
        """
        found = self._sums.pop(node, 0)
        if self._first_edge is None or node in self._forgotten:
            return 0, 0, sys.maxsize
        count = found & (1 << _COUNT_BITS) - 1
        return count, found >> _COUNT_BITS, self._first_edge

    def limit(self, first_edge: int) -> None:
        """Begin anew if the sums take too much memory."""
        if self.is_used and len(self._sums) + len(self._forgotten) > _MOST:
            self.begin(first_edge)
