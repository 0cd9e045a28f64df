"""The base of `GraphReader`: the connection, the index and the visibility of nodes."""

from collections.abc import Callable, Sequence
from typing import Final

import apsw

from crdt.errors import NotFoundError
from crdt.graph.records import Node
from crdt.index.graph_index import VISIBLE, GraphIndex
from crdt.read_model.networks import (
    network_filter,
)
from crdt.read_model.rows import (
    NODE_COLUMNS,
    absent_node,
    read_node,
    to_node,
)
from crdt.store.database import Database, StoreReader
from crdt.store.sqlite_errors import store_errors

_BY_KEY: Final = f"SELECT {NODE_COLUMNS} FROM node WHERE key = ? AND state = 1"


class NodeReader(StoreReader):
    """Looks up nodes by key or by number."""

    _has_indexes = True
    """Whether the SQL name `node` is the indexed table, not a scope's view."""

    def __init__(self, database: Database, index: GraphIndex) -> None:
        super().__init__(database)
        self._home = database.home
        self._index = index

    def node(self, key: str) -> Node:
        """Return a visible node, or raise `NotFoundError`."""
        try:
            row = self._connection.execute(_BY_KEY, (key,)).fetchone()
        except UnicodeEncodeError:
            row = None
        except apsw.Error:
            with store_errors():  # only here: around the read it would cost 10 %
                raise
        if row is None:
            raise self._absent(key)
        return to_node(row)

    def numbered(
        self, keys: Sequence[str], numbers: Sequence[int], hashes: Sequence[int] = ()
    ) -> list[tuple[int, Node]]:
        """Look up visible nodes by key, number or hash; return (number, node)."""
        wanted = [*(self._index.keys.number(key) for key in keys), *numbers]
        wanted += [n for each in hashes for n in self._index.keys.numbers(each)]
        found: list[tuple[int, Node]] = []
        for number in dict.fromkeys(wanted):
            found += [(number, node) for node in self._present([number])]
        return found

    def _shown(self, network: str | None) -> Callable[[int], bool] | None:
        """Return a filter on node numbers for traversals; None allows all."""
        return None if network is None else network_filter(self._connection, network)

    def _visible(self, key: str) -> int:
        number = self._index.keys.number(key)
        if self._index.states[number] != VISIBLE:
            raise self._absent(key)
        return number

    def _absent(self, key: str) -> NotFoundError:
        """Return the error for a node that is not visible."""
        with store_errors():
            return absent_node(self._connection, self._index, key)

    def _present(self, numbers: list[int]) -> list[Node]:
        with store_errors():
            nodes = [read_node(self._connection, number) for number in numbers]
        return [node for node in nodes if node is not None and node.deleted_ms is None]
