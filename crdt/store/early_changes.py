"""Handles changes of nodes and edges that arrived before the node or edge itself.

This happens because several devices send, each in its own order. If a person then
creates the same node or edge here, their values win over the early changes.
Rule: a row always has what the entries of its shard say.
"""

from collections.abc import Iterable, Mapping

import apsw
import msgspec

from crdt.graph.records import Edge, Node
from crdt.graph.schema import (
    Entries,
    edge_changes,
    fold_edge,
    fold_node,
    next_version,
    node_changes,
)
from crdt.ids import EdgeId


class EarlyEdges:
    """The set of edges of which a change is stored, but not the edge itself.

    A node in this state has a row, as a ghost. An edge has no row before its two ends
    are known, so a table of its own keeps it.
    """

    def __init__(self, connection: apsw.Connection) -> None:
        self._connection = connection
        self._known: set[str] | None = None

    def __contains__(self, identity: EdgeId) -> bool:
        """Whether only changes of this edge are stored."""
        return identity in self._all()

    def has_any(self, identities: Iterable[EdgeId]) -> bool:
        """Whether only changes of one of these edges are stored."""
        return not self._all().isdisjoint(identities)

    def add(self, identity: EdgeId) -> None:
        """Note that a change came before its edge, in the caller's transaction."""
        if identity not in self and self._known is not None:
            self._known.add(identity)
            self._connection.execute(
                "INSERT INTO early_edge (id) VALUES (?)", (identity,)
            )

    def discard(self, identity: EdgeId) -> None:
        """Note that the edge itself has come, in the caller's transaction."""
        if identity in self and self._known is not None:
            self._known.remove(identity)
            self._connection.execute("DELETE FROM early_edge WHERE id = ?", (identity,))

    def _all(self) -> set[str]:
        if self._known is None:
            rows = self._connection.execute("SELECT id FROM early_edge")
            self._known = {str(known) for (known,) in rows}
        return self._known


def override_early_node(
    node: Node, held: Entries, entries: Entries
) -> tuple[Node, Entries]:
    """Return a new node, and the entries by which it wins over its early changes.

    `held` are the stored entries of the node, `entries` those that create it.
    """
    before = fold_node(node.key, held | entries) or node
    wanted = msgspec.structs.replace(
        node,
        created_ms=before.created_ms,
        updated_ms=max(node.updated_ms, before.updated_ms),
        version=next_version(before.version),
    )
    entries = entries | node_changes(before, wanted)
    return fold_node(node.key, held | entries) or node, entries


def override_early_edge(
    edge: Edge, held: Entries, entries: Entries, now_ms: int
) -> tuple[Edge, Entries]:
    """Return a new edge, and the entries by which it wins over its early changes."""
    place = edge.source, edge.id
    before = fold_edge(*place, held | entries) or edge
    wanted = msgspec.structs.replace(edge, version=next_version(before.version))
    entries = entries | edge_changes(before, wanted, now_ms)
    return fold_edge(*place, held | entries) or edge, entries


def entries_under(values: Mapping[str, str], prefix: str) -> Entries:
    """Return the entries whose keys begin with `prefix`, with keys without it."""
    return {
        key.removeprefix(prefix): value
        for key, value in values.items()
        if key.startswith(prefix)
    }
