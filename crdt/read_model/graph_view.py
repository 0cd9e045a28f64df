"""Lets the same code read a graph in the owner's thread and in a reader's thread."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Protocol

from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.index.graph_index import VISIBLE, GraphIndex
from crdt.read_model.rows import node_state, read_node
from crdt.store.bodies import load_text
from crdt.store.database import Connection, Database, StoreReader
from crdt.store.sqlite_errors import store_errors


class GraphView(Protocol):
    """Read access to a graph: a `Replica` or a `CommittedView`."""

    @property
    def index(self) -> GraphIndex:
        """The graph in memory."""

    def read_store[Found](self, read: Callable[[Connection], Found]) -> Found:
        """Return what `read` returns for a connection to the store."""

    def read_node(self, key: str) -> Node | None:
        """Return a node, also one in the trash."""

    def read_body(self, number: int) -> str:
        """Return the text of a node row."""


class CommittedView(StoreReader):
    """Reads committed data through a connection of its own."""

    def __init__(self, database: Database, index: GraphIndex) -> None:
        super().__init__(database)
        self.index = index

    def read_store[Found](self, read: Callable[[Connection], Found]) -> Found:
        """Return what `read` returns for a connection to the store."""
        with store_errors():
            return read(self._connection)

    def read_node(self, key: str) -> Node | None:
        return stored_node(self._connection, self.index, key)

    def read_body(self, number: int) -> str:
        """Return the text of a node row."""
        with store_errors():
            return load_text(self._connection, number)

    @contextmanager
    def snapshot(self) -> Iterator[None]:
        """Read the rows of one commit in the block; the index may show later ones."""
        with store_errors(), self._connection:
            yield


def stored_node(connection: Connection, index: GraphIndex, key: str) -> Node | None:
    if not (number := index.keys.number(key)):
        return None
    with store_errors():
        return read_node(connection, number)


def any_node(graph: GraphView, key: str) -> Node | None:
    """Return a node, also one in the trash."""
    return graph.read_node(key)


def visible_node(graph: GraphView, key: str) -> Node | None:
    """Return a node, None if it is not there or in the trash."""
    return if_visible(any_node(graph, key))


def if_visible(node: Node | None) -> Node | None:
    """Return `node`, or None if it is in the trash or unlisted."""
    return node if node_state(node) == VISIBLE else None


def body_text(graph: GraphView, key: NodeKey) -> str:
    """Return the text of a node, empty if it has none."""
    return graph.read_body(graph.index.keys.number(key))
