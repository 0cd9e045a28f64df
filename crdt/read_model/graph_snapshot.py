"""Reads a whole graph from one unchanging database snapshot, for exports."""

import sys
from collections.abc import Iterator
from types import TracebackType
from typing import Any, Final, Self, cast

from crdt.graph.derived import is_derived
from crdt.graph.records import SHARED_STATE_KEY, Edge, Metadata, Node
from crdt.graph.sibling_order import with_ordered_children
from crdt.ids import DeviceId, NodeKey
from crdt.index.adjacency import PRESENT, REMOVED
from crdt.index.graph_index import TRASHED, GraphIndex
from crdt.read_model.past.node_past import IN_TRASH_SINCE, TRASH_MS
from crdt.read_model.past.past_blocks import rows_of_steps
from crdt.read_model.rows import EDGE_COLUMNS, NODE_COLUMNS, read_node, to_edge, to_node
from crdt.store.bodies import load_text
from crdt.store.circles.circles import CircleMembershipState, read_circles
from crdt.store.database import Database
from crdt.store.devices import OWN_DEVICE, device_ids
from crdt.store.sqlite_errors import store_errors

type Accumulators = dict[tuple[DeviceId, int], float]
"""A node's energy totals (log2, forward-decayed), by device and half-life."""
_EDGES: Final = (
    f"SELECT {EDGE_COLUMNS} FROM (SELECT edge.* FROM edge"
    " JOIN node AS s ON s.id = edge.source AND s.state = 1"
    " JOIN node AS t ON t.id = edge.target AND t.state = 1"
    " WHERE edge.state = {} {})"
)


class GraphSnapshot:
    """The visible graph as it was when the snapshot was entered."""

    def __init__(self, database: Database, index: GraphIndex, own: DeviceId) -> None:
        """`own` is this device."""
        self._database = database
        self._index = index
        self._own = own

    def __enter__(self) -> Self:
        """Open the snapshot; later writes are not in it."""
        self._connection = self._database.reader()
        with store_errors():
            self._connection.execute("BEGIN")
            self._devices = {
                **device_ids(self._connection),
                OWN_DEVICE: self._own,
            }
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self._connection.close()

    def nodes(self) -> Iterator[tuple[Node, Accumulators]]:
        """Yield every visible node in key order, with its energy totals per device."""
        with store_errors():
            for number, *columns in self._connection.execute(
                f"SELECT id, {NODE_COLUMNS} FROM node WHERE state = 1 ORDER BY key"
            ):
                yield to_node(columns), self._landmarks(cast("int", number))

    def body(self, key: NodeKey) -> str:
        """Return the long text of a node."""
        with store_errors():
            number = self._index.keys.number(key)
            return load_text(self._connection, number)

    def edges(self) -> Iterator[Edge]:
        """Yield every visible edge, in the order in which they were added here."""
        with store_errors():
            for row in self._connection.execute(
                _EDGES.format(PRESENT, "ORDER BY edge.id")
            ):
                yield to_edge(row, self._index)

    def edges_from(self, key: NodeKey) -> Iterator[Edge]:
        """Yield the visible edges that start at a node, with its children in order."""
        return with_ordered_children([*self._edges_from(key)])

    def _edges_from(self, key: NodeKey) -> Iterator[Edge]:
        numbers = self._index.edges.outgoing(self._index.keys.number(key))
        with store_errors():
            for number in numbers:
                row: tuple[Any, ...]
                for row in self._connection.execute(
                    _EDGES.format(PRESENT, "AND edge.id = ?"), (number,)
                ):
                    yield to_edge(row, self._index)

    def removed_edges(self) -> Iterator[Edge]:
        """Yield the edges between visible nodes that a person has deleted."""
        with store_errors():
            for row in self._connection.execute(_EDGES.format(REMOVED, "")):
                if not is_derived(edge := to_edge(row, self._index)):
                    yield edge

    def nodes_of_files(self) -> Iterator[Node]:
        """Yield the visible nodes of the type `file`."""
        select = (
            f"SELECT {NODE_COLUMNS} FROM node WHERE state = 1 AND type = 'file'"
            " AND type != 'thought'"
        )
        with store_errors():
            yield from map(to_node, self._connection.execute(select))

    def land(self) -> Metadata:
        """Return the metadata of the shared state node."""
        with store_errors():
            node = read_node(
                self._connection, self._index.keys.number(SHARED_STATE_KEY)
            )
        return {} if node is None else node.metadata

    def count_trash(self, now_ms: int) -> int:
        """Return how many nodes a person can restore."""
        with store_errors():
            count: int = self._connection.execute(
                f"SELECT count(*) FROM node"
                f" WHERE state = {TRASHED} AND {IN_TRASH_SINCE}",
                (now_ms - TRASH_MS,) * 2,
            ).get
        return count

    def count_changes(self) -> int:
        """Return how many changes the history of all nodes has."""
        with store_errors():
            return sum(1 for _ in rows_of_steps(self._connection, 0, sys.maxsize))

    def count_circles(self) -> int:
        """Return in how many circles the person takes part."""
        with store_errors():
            circles = read_circles(self._connection)
        return sum(each.state is CircleMembershipState.ACTIVE for each in circles)

    def _landmarks(self, number: int) -> Accumulators:
        rows: list[tuple[Any, ...]] = self._connection.execute(
            "SELECT device, half_life, landmark FROM energy WHERE node = ?"
            " ORDER BY landmark",
            (number,),
        ).fetchall()
        return {
            (self._devices[device], half_life): landmark
            for device, half_life, landmark in rows
        }
