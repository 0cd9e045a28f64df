"""Reads a graph as if it had only the nodes of a scope.

Other nodes, their edges, texts and pasts do not exist for this reader. Rules of this
file:

1. SQL sees a view in place of the table `node`. So a query that somebody adds to
   `GraphReader` is limited, too.
2. What comes from the index in memory is checked here, by node: see the methods that
   this class replaces.
"""

from collections.abc import Callable
from functools import cached_property
from typing import Final

import msgspec

from crdt.errors import NotFoundError
from crdt.graph.records import Metadata, Node
from crdt.graph.scope import NodeScope
from crdt.ids import EdgeId
from crdt.index.adjacency import PRESENT
from crdt.index.graph_index import GHOST, VISIBLE, GraphIndex
from crdt.read_model import tree
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.origins import PATH
from crdt.read_model.past.history import NodeVersion
from crdt.read_model.past.node_past import FieldsBefore
from crdt.read_model.past.unseen import UnseenNodes
from crdt.read_model.rows import NODE_COLUMNS, to_node
from crdt.store.database import Database
from crdt.store.sqlite_errors import store_errors
from fractality_client.messages import Message

_ANYWHERE: Final = (
    f"SELECT {NODE_COLUMNS} FROM main.node WHERE id = ? AND state = {VISIBLE}"
)
"""SQL that reads the table `node` itself, not the scope's view."""
_IN_GRANTED_FOLDER: Final = (
    f"EXISTS (SELECT 1 FROM granted_folder WHERE instr({PATH}, name) = 1)"
)


class ScopedReader(GraphReader):
    """Reads the nodes of one scope. Threads may share it, one at a time."""

    _has_indexes = False

    def __init__(self, database: Database, index: GraphIndex, scope: NodeScope) -> None:
        super().__init__(database, index)
        self.scope = scope
        limits = {
            "type": (scope.types, "type IN granted_type"),
            "network": (scope.networks, "network IN granted_network"),
            "folder": ([f"{each}/" for each in scope.folders], _IN_GRANTED_FOLDER),
        }
        conditions = ["true"]
        with store_errors():
            self._connection.pragma("query_only", 0)
            for kind, (names, condition) in limits.items():
                if not names:
                    continue
                # A table, because the text of a view cannot have parameters.
                table = f"granted_{kind}"
                self._connection.execute(f"CREATE TEMP TABLE {table} (name TEXT)")
                self._connection.executemany(
                    f"INSERT INTO {table} VALUES (?)", [(name,) for name in names]
                )
                conditions.append(condition)
            self._connection.execute(
                "CREATE TEMP VIEW node AS SELECT * FROM main.node"
                f" WHERE {' AND '.join(conditions)}"
            )
            self._connection.pragma("query_only", 1)

    def branches(self, place: tree.TreePlace) -> list[tree.TreeBranch]:
        """Return the direct children in a tree, counting only nodes of the scope."""
        with store_errors():
            return tree.read_branches(self._connection, self._index, place, self.scope)

    def folders(self) -> list[str]:
        """Return the folders that have a file of the scope, or are part of it."""
        with store_errors():
            return tree.read_folders(self._connection, self.scope)

    def is_hidden(self, key: str) -> bool:
        """Whether there is a node with this key outside of the scope."""
        with store_errors():
            row = self._connection.execute(
                "SELECT id FROM main.node WHERE key = ? AND state != ?", (key, GHOST)
            ).fetchone()
        return row is not None and not self._includes(int(row[0]))

    def has(self, key: str) -> bool:
        """Whether a node is in the scope. It can be in the trash."""
        return self._includes(self._index.keys.number(key))

    def metadata(self, key: str) -> Metadata:
        """Return the metadata of a visible node of the scope, else none."""
        found = self._present([self._index.keys.number(key)])
        return found[0].metadata if found else {}

    def has_edge(self, identity: EdgeId) -> bool:
        """Whether an edge links two nodes of the scope. It can be removed already."""
        number, edges = self._index.edge_number(identity), self._index.edges
        ends = edges.sources[number], edges.targets[number]
        return all(map(self._includes, ends))

    def attached(
        self, key: str, edge_type: str, *, limit: int, after: int = 0
    ) -> list[tuple[int, Node]]:
        """Return the nodes to which edges of one type lead from a node of the scope.

        They can be outside the scope, as a note's reader may read its attachments.
        Their keys then lack the folders of their paths.
        """
        edges = self._index.edges
        found: list[tuple[int, Node]] = []
        for number in edges.outgoing(self._visible(key)):
            if len(found) == limit:
                break
            if number > after and self._is_of_type(number, edge_type):
                with store_errors():
                    row = self._connection.execute(
                        _ANYWHERE, (edges.targets[number],)
                    ).fetchone()
                found += [] if row is None else [(number, self._named(to_node(row)))]
        return found

    def _named(self, node: Node) -> Node:
        key = node.key if self.scope.has(node) else node.key.rpartition("/")[2]
        return msgspec.structs.replace(node, key=key)

    def is_attached(self, key: str, edge_type: str) -> bool:
        """Whether an edge of this type leads from the scope to a node anywhere."""
        edges, states = self._index.edges, self._index.states
        return any(
            states[source] == VISIBLE and self._includes(source)
            for number in edges.incoming(self._index.keys.number(key))
            if self._is_of_type(number, edge_type)
            for source in (edges.sources[number],)
        )

    def _is_of_type(self, number: int, edge_type: str) -> bool:
        """Whether an edge is there and has this type."""
        edges, wanted = self._index.edges, self._index.edge_type_number(edge_type)
        return edges.states[number] == PRESENT and edges.types[number] == wanted

    def version(self, key: str, change: int) -> NodeVersion:
        """Return a node as it was before a change, or raise `NotFoundError`.

        It was in the scope at that time, too. Edges to other nodes are left out.
        """
        found = super().version(key, change)
        if not self._may_read(found.fields):
            message = Message(
                "program.version_forbidden",
                "This program may not read this version of the node.",
            )
            raise NotFoundError(message)
        edges = [edge for edge in found.edges if self.has(edge.target)]
        return msgspec.structs.replace(found, edges=edges)

    def _may_follow_tag(self, number: int) -> bool:
        """Whether a search may use a tag. Folder limits do not hide tags, which can be
        read in a note's text anyway.
        """
        return not self.scope.limits_kinds or self._includes(number)

    @cached_property
    def _unseen(self) -> UnseenNodes:
        return UnseenNodes(self._connection, self._may_read)

    def _may_read(self, fields: FieldsBefore) -> bool:
        return self.scope.includes(fields.type, fields.network, fields.metadata)

    def _includes(self, number: int) -> bool:
        with store_errors():
            row = self._connection.execute(
                "SELECT 1 FROM node WHERE id = ? AND state != ?", (number, GHOST)
            ).fetchone()
        return row is not None

    def _known(self, key: str) -> int:
        return self._checked(super()._known(key), key)

    def _visible(self, key: str) -> int:
        return self._checked(super()._visible(key), key)

    def _checked(self, number: int, key: str) -> int:
        if not self._includes(number):
            message = Message("node.not_found", "There is no note '{key}'.", key=key)
            raise NotFoundError(message)
        return number

    def _shown(self, network: str | None) -> Callable[[int], bool]:
        is_in_network = super()._shown(network)
        return lambda number: (
            self._includes(number) and (is_in_network is None or is_in_network(number))
        )

    def _matches(
        self, number: int, ends: tuple[int | None, ...], wanted: int | None
    ) -> bool:
        edges = self._index.edges
        return (
            super()._matches(number, ends, wanted)
            and self._includes(edges.sources[number])
            and self._includes(edges.targets[number])
        )
