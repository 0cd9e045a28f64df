"""Groups the entries of a shard by the node or edge to which they belong."""

from collections import Counter, defaultdict
from collections.abc import Mapping

import msgspec

from crdt.errors import InvalidError
from crdt.graph.schema import SEPARATOR, Entries, fold_edge
from crdt.ids import EdgeId, NodeKey, ShardNumber, check_key, shard_of
from crdt.yjs.profile import EDGES, NODES

type AllEntries = Mapping[str, Mapping[str, str]]
"""The values of a whole shard by map name and key."""
type EdgePlace = tuple[NodeKey, EdgeId]
"""(source, edge id)."""


class ShardContent(msgspec.Struct, frozen=True):
    """The entries of each node and each edge, by suffix."""

    nodes: defaultdict[NodeKey, Entries] = msgspec.field(
        default_factory=lambda: defaultdict(dict)
    )
    edges: defaultdict[EdgePlace, Entries] = msgspec.field(
        default_factory=lambda: defaultdict(dict)
    )

    def edge_counts(self) -> Counter[NodeKey]:
        """Return how many edges begin at each node, also removed ones."""
        return Counter(
            source
            for (source, identity), entries in self.edges.items()
            if fold_edge(source, identity, entries) is not None
        )


def shard_content(
    entries: AllEntries, shard: ShardNumber, shard_secret: bytes
) -> ShardContent:
    """Group the entries of a shard, without those that do not belong in it."""
    content = ShardContent()
    is_here: dict[NodeKey, bool] = {}
    for name, by_key in entries.items():
        for map_key, value in by_key.items():
            place = split_key(name, map_key)
            if place is None:
                continue
            key, identity, suffix = place
            if key not in is_here:
                is_here[key] = shard_of(shard_secret, key) == shard
            if not is_here[key]:
                continue
            if identity is None:
                content.nodes[key][suffix] = value
            else:
                content.edges[key, identity][suffix] = value
    return content


def split_key(map_name: str, key: str) -> tuple[NodeKey, EdgeId | None, str] | None:
    """Return (node key, edge id or None, suffix) of a map key, None if it is invalid.

    The suffix of an edge's base is empty.
    """
    name, separator, rest = key.partition(SEPARATOR)
    if not separator or not rest:
        return None
    try:
        node_key = check_key(name)
    except InvalidError:
        return None
    if map_name == NODES:
        return node_key, None, rest
    identity, _, suffix = rest.partition(SEPARATOR)
    if map_name != EDGES or not identity.startswith("e"):
        return None
    return node_key, EdgeId(identity[1:]), suffix
