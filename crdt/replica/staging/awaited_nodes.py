"""Sums the digest elements of edges that wait for a node during a checkpoint.

An edge often arrives before one of its nodes, and counts once both are visible. Without
these sums, it would then be read and hashed again.

Rules of this file:
1. A hidden node's sum covers all its edges with visible nodes, from a certain edge
   number on. Earlier edges are read one by one.
2. Code outside `new_content` that changes an edge or a node's visibility must call
   `forget`. All edges of the node are then read one by one.
"""

import sys
from collections.abc import Iterable
from typing import Final

import msgspec

_MOST: Final = 600_000
"""Limit for the sums, about 100 MB. A million nodes of two edges each need 330,000."""
_COUNT_BITS: Final = 32


class AwaitedNodes(msgspec.Struct):
    """For each node yet to arrive, the count and digest sum of its waiting edges."""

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
        """Reset the sums, to cover the edges from this number on."""
        self._first_edge = first_edge
        self._sums = {}
        self._forgotten = set()

    def end(self) -> None:
        """Discard the sums, and stop collecting them."""
        self.begin(0)
        self._first_edge = None

    def add(self, edges: Iterable[tuple[int, int]]) -> None:
        """Add edges that wait for one end, each as (missing node, digest summand)."""
        sums = self._sums
        if self.is_used:
            for node, element in edges:
                sums[node] = sums.get(node, 0) + (element << _COUNT_BITS | 1)

    def forget(self, nodes: Iterable[int]) -> None:
        """Invalidate the edge sums of these nodes."""
        if self.is_used:
            self._forgotten.update(nodes)

    def take(self, node: int) -> tuple[int, int, int]:
        """Pop the totals of the edges that waited for a node that is now visible.

        Returns (edge count, digest sum, end). Edges numbered below `end` are excluded.
        """
        found = self._sums.pop(node, 0)
        if self._first_edge is None or node in self._forgotten:
            return 0, 0, sys.maxsize
        count = found & (1 << _COUNT_BITS) - 1
        return count, found >> _COUNT_BITS, self._first_edge

    def limit(self, first_edge: int) -> None:
        """Restart the edge sums at `first_edge` if they take too much memory."""
        if self.is_used and len(self._sums) + len(self._forgotten) > _MOST:
            self.begin(first_edge)
