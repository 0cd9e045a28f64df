"""Remembers which nodes of the graph belong to which consensus nodes.

The API shows this with every node, so it is kept in memory. It is computed again when
there is a new result or a new edge to a kept consensus node.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping

import msgspec

from crdt.ids import CircleId, NodeKey


class PlacedNode(msgspec.Struct, frozen=True):
    """A node of the graph that is part of a consensus node, or has an edge to it."""

    node: NodeKey
    consensus: bytes
    is_kept: bool = False
    """Whether the node is the saved copy of the consensus node itself."""


class Placement(msgspec.Struct):
    """The consensus nodes of each node, in all circles."""

    _by_node: dict[CircleId, Mapping[NodeKey, frozenset[bytes]]] = {}
    _linked: dict[CircleId, Mapping[bytes, frozenset[NodeKey]]] = {}

    def put(self, circle: CircleId, placed: Iterable[PlacedNode]) -> None:
        """Replace the mapping between the user's nodes and one circle's topics."""
        by_node: defaultdict[NodeKey, set[bytes]] = defaultdict(set)
        linked: defaultdict[bytes, set[NodeKey]] = defaultdict(set)
        for each in placed:
            by_node[each.node].add(each.consensus)
            if not each.is_kept:
                linked[each.consensus].add(each.node)
        self._by_node[circle] = {key: frozenset(all_) for key, all_ in by_node.items()}
        self._linked[circle] = {key: frozenset(all_) for key, all_ in linked.items()}

    def of(self, node: NodeKey) -> list[str]:
        """Return the keys of a node's consensus nodes, in order."""
        found = [key for each in self._by_node.values() for key in each.get(node, ())]
        return sorted(map(bytes.hex, found))

    def linked(self, circle: CircleId, consensus: bytes) -> list[NodeKey]:
        """Return the nodes that are part of a consensus node or have an edge to it."""
        return sorted(self._linked.get(circle, {}).get(consensus, ()))
