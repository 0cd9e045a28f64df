"""Saves the graph index in the store, and loads it at start.

This only makes a start faster. Rows that were added since the index was saved have
greater numbers than its columns; rows that changed since are listed in the table
`index_change`. A start reads only these rows, or every row if no index was saved.
"""

import zlib
from array import array
from collections import deque
from collections.abc import Iterable
from itertools import accumulate, starmap
from typing import Any, Final

import apsw

from crdt.graph import energy
from crdt.graph.energy import KEY_PREFIX, half_life_of, network_of
from crdt.ids import KEY_END
from crdt.index.graph_index import GraphIndex
from crdt.read_model.energy_rows import read_landmarks
from crdt.read_model.rows import EDGE_CHANGE, NODE_CHANGE, NODE_COLUMNS, to_node
from crdt.store.journal import read_totals

_LAYOUT: Final = "3/"
"""Prefix of the names of saved columns. Columns with another prefix are ignored.
Increase the number when the content of a column changes."""
_PART_BYTES: Final = 1024 * 1024
_SMALL_BYTES: Final = 4 * 1024 * 1024
"""Columns are compressed only up to this total size, at which that is fast."""
_COMPRESSED: Final = ".z"
"""Suffix of the names of compressed columns."""
_BY_WEIGHT: Final = ".w"
"""Suffix of compressed columns of numbers. First come the lowest bytes of all numbers,
then the next ones: so they compress better."""
_NUMBER_BYTES: Final = 4
_BYTES: Final = ("node_states", "edge_states")
"""Compressed columns that do not consist of numbers of four or eight bytes."""
_LEFT_OUT: Final = ("keys", "key_ends")
"""Columns that a compressed index omits, and that are read from the rows instead."""
_SAVED_ROWS: Final = _LAYOUT + "rows"
"""Name of the saved index's entry with its row count, in decimal."""
_NODE: Final = "SELECT id, key, state, created_ms, network FROM node"
_EDGE: Final = "SELECT id, source, target, type, state FROM edge"


def load_index(connection: apsw.Connection) -> GraphIndex:
    """Return the index of all rows in the store."""
    index = GraphIndex()
    columns: dict[str, bytearray] = {}
    for name, data in connection.execute(
        "SELECT name, data FROM index_column"
        " WHERE EXISTS (SELECT 1 FROM index_column WHERE name = ?) ORDER BY name, part",
        (_SAVED_ROWS,),
    ):
        if name.startswith(_LAYOUT):
            column = name.removeprefix(_LAYOUT)
            columns.setdefault(column, bytearray()).extend(data)
    columns = dict(starmap(_plain, columns.items()))
    if columns:
        if "keys" not in columns:
            columns |= _key_columns(connection, len(columns["node_states"]) - 1)
        index.restore(columns)
    for (name,) in connection.execute("SELECT name FROM edge_type ORDER BY id"):
        index.add_edge_type(str(name))
    _load_half_lives(connection, index)
    now_ms = read_totals(connection).time_ms
    _add_newer(connection, index, now_ms)
    with_shares = array("q", bytes(columns.get("nodes_with_shares", b"")))
    _reread_landmarks(connection, index, with_shares, now_ms)
    _reread_changed(connection, index, now_ms)
    index.fold()
    return index


class IndexSaver:
    """Writes the index as columns, in several transactions of the caller.

    The graph may change in between: what it appends to a column is left out, and what
    it overwrites is listed in `index_change`. Until the end, no saved index is valid.
    """

    def __init__(self, connection: apsw.Connection, index: GraphIndex) -> None:
        """Invalidate the saved index."""
        self._connection = connection
        self._rows = _row_count(index)
        self._last_change = connection.execute("SELECT max(id) FROM index_change").get
        columns = index.columns()
        if sum(map(len, columns.values())) <= _SMALL_BYTES:
            small = (_compressed(*e) for e in columns.items() if e[0] not in _LEFT_OUT)
            columns = {name: memoryview(data) for name, data in small}
        # No view is kept, as it would keep its array from growing.
        self._parts = deque(
            (_LAYOUT + name, part, view.obj, min(start + _PART_BYTES, len(view)))
            for name, view in columns.items()
            for part, start in enumerate(range(0, len(view) or 1, _PART_BYTES))
        )
        saved = set(connection.execute("SELECT name, part FROM index_column"))
        connection.executemany(
            "DELETE FROM index_column WHERE name = ? AND part = ?",
            saved - {each[:2] for each in self._parts},
        )

    def write_some(self) -> bool:
        """Write about a megabyte; return whether more is left."""
        size = 0
        while self._parts and size < _PART_BYTES:
            name, part, column, end = self._parts.popleft()
            data = bytes(memoryview(column).cast("B")[part * _PART_BYTES : end])
            self._write(name, part, data)
            size += len(data)
        if not self._parts:
            self._write(_SAVED_ROWS, 0, b"%d" % self._rows)
            self._connection.execute(
                "DELETE FROM index_change WHERE id <= ?", (self._last_change,)
            )
        return bool(self._parts)

    def _write(self, name: str, part: int, data: bytes) -> None:
        self._connection.execute(
            "INSERT INTO index_column (name, part, data) VALUES (?1, ?2, ?3)"
            " ON CONFLICT DO UPDATE SET data = ?3 WHERE data != ?3",
            (name, part, data),
        )


def unsaved_rows(connection: apsw.Connection, index: GraphIndex) -> int:
    """Return how many rows a start would have to read beyond the saved columns."""
    rows: list[tuple[Any, ...]] = connection.execute(
        "SELECT (SELECT count(*) FROM index_change),"
        " (SELECT data FROM index_column WHERE name = ?)",
        (_SAVED_ROWS,),
    ).fetchall()
    changed, saved = rows[0]
    return int(changed) + _row_count(index) - int(saved or 0)


def _row_count(index: GraphIndex) -> int:
    return len(index.keys) + len(index.edges)


def _key_columns(connection: apsw.Connection, count: int) -> dict[str, bytearray]:
    """Return the columns with the keys of the first nodes, from their rows."""
    rows = connection.execute("SELECT key FROM node ORDER BY id LIMIT ?", (count,))
    keys = [str(key).encode() for (key,) in rows]
    ends = array("Q", accumulate(map(len, keys), initial=0))
    return {"keys": bytearray().join(keys), "key_ends": bytearray(ends.tobytes())}


def _compressed(name: str, column: memoryview) -> tuple[str, bytes]:
    """Return a column as it is saved, with its name."""
    if name in _BYTES:
        return name + _COMPRESSED, zlib.compress(column, 1)
    plain = bytes(column)
    by_weight = b"".join(plain[at::_NUMBER_BYTES] for at in range(_NUMBER_BYTES))
    return name + _BY_WEIGHT, zlib.compress(by_weight, 1)


def _plain(name: str, saved: bytearray) -> tuple[str, bytearray]:
    """Decompress a saved index column; return it with its name without the suffix."""
    if name.endswith(_COMPRESSED):
        return name.removesuffix(_COMPRESSED), bytearray(zlib.decompress(saved))
    if not name.endswith(_BY_WEIGHT):
        return name, saved
    by_weight = zlib.decompress(saved)
    count = len(by_weight) // _NUMBER_BYTES
    numbers = bytearray(len(by_weight))
    for at in range(_NUMBER_BYTES):
        numbers[at::_NUMBER_BYTES] = by_weight[at * count : (at + 1) * count]
    return name.removesuffix(_BY_WEIGHT), numbers


def _add_newer(connection: apsw.Connection, index: GraphIndex, now_ms: int) -> None:
    known_nodes, known_edges = len(index.keys), len(index.edges)
    for number, key, state, created_ms, network in connection.execute(
        f"{_NODE} WHERE id > ? ORDER BY id", (known_nodes,)
    ):
        index.add_node(key)
        index.states[number] = state
        if state:
            half_life = index.half_life(network)
            index.set_landmarks(
                number, energy.total_landmarks(created_ms, half_life, (), now_ms)
            )
        if number % 50_000 == 0:
            index.fold()
    nodes = connection.execute(
        "SELECT DISTINCT node FROM energy WHERE node > ?", (known_nodes,)
    )
    _reread_landmarks(connection, index, [node for (node,) in nodes], now_ms)
    for number, source, target, kind, state in connection.execute(
        f"{_EDGE} WHERE id > ? ORDER BY id", (known_edges,)
    ):
        index.edges.add(source, target, kind)
        index.edges.states[number] = state
        if number % 200_000 == 0:
            index.fold()


def _reread_changed(
    connection: apsw.Connection, index: GraphIndex, now_ms: int
) -> None:
    changed = set(connection.execute("SELECT kind, row FROM index_change"))
    nodes = [row for kind, row in changed if kind == NODE_CHANGE]
    for node in nodes:
        for (state,) in connection.execute(
            "SELECT state FROM node WHERE id = ?", (node,)
        ):
            index.states[node] = state
    _reread_landmarks(connection, index, nodes, now_ms)
    for kind, row in changed:
        if kind == EDGE_CHANGE:
            for (state,) in connection.execute(
                "SELECT state FROM edge WHERE id = ?", (row,)
            ):
                index.edges.states[row] = state


def _reread_landmarks(
    connection: apsw.Connection, index: GraphIndex, nodes: Iterable[int], now_ms: int
) -> None:
    for node in nodes:
        row: tuple[int, str] | None = connection.execute(
            "SELECT created_ms, network FROM node WHERE id = ? AND state > 0", (node,)
        ).fetchone()
        if row is None:
            continue
        spent = read_landmarks(connection, node)
        half_life = index.half_life(row[1])
        landmarks = energy.total_landmarks(row[0], half_life, spent, now_ms)
        index.set_landmarks(node, landmarks)


def _load_half_lives(connection: apsw.Connection, index: GraphIndex) -> None:
    """Read the settings of networks."""
    for row in connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE key >= ? AND key < ? AND state = 1",
        (KEY_PREFIX, KEY_PREFIX + KEY_END),
    ):
        node = to_node(row)
        network = network_of(node.key)
        if network is not None:
            index.set_half_life(network, half_life_of(node))
