"""Reads and writes nodes and edges as SQL rows, for lists, searches and answers.

The rows are derived from the shards and written in the same transaction as the journal.
They have the same numbers as in the graph index. Rule: this file only knows columns and
SQL; `crdt.replica` decides what the rows contain.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, Final

import apsw
import msgspec

from crdt.errors import NotFoundError
from crdt.graph.origin import NOT_ERASED, NOT_SET_ASIDE
from crdt.graph.records import UNLISTED, Edge, Metadata, Node
from crdt.ids import NodeKey, edge_id
from crdt.index.adjacency import PRESENT, REMOVED
from crdt.index.graph_index import (
    GHOST,
    TRASHED,
    UNLISTED_STATE,
    VISIBLE,
    GraphIndex,
)
from crdt.store.change_feed import FeedStamps
from fractality_client.messages import Message

type _NodeRow = tuple[str | int | None, ...]

NODE_COLUMNS: Final = (
    "key, label, type, network, metadata, created_ms, updated_ms, version,"
    " deleted_ms, has_body"
)
EDGE_COLUMNS: Final = (
    "source, target, type, weight, metadata, created_ms, version, state"
)
EMPTY_NODES: Final = (
    f"UPDATE node SET state = {GHOST}, label = NULL, type = NULL, network = NULL,"
    " metadata = NULL, created_ms = NULL, updated_ms = NULL, version = NULL,"
    " deleted_ms = NULL, has_body = NULL"
)
NODE_CHANGE: Final = 0
EDGE_CHANGE: Final = 1
"""The kind of an `index_change` row that refers to an edge."""
_READ_NODE: Final = f"SELECT {NODE_COLUMNS} FROM node WHERE id = ? AND state > 0"
_IN_TRASH: Final = (
    f"SELECT 1 FROM node WHERE id = ? AND state = {TRASHED} AND {NOT_SET_ASIDE}"
    f" AND {NOT_ERASED}"
)
_READ_EDGE: Final = f"SELECT {EDGE_COLUMNS} FROM edge WHERE id = ?"
_decode_metadata = msgspec.json.Decoder(dict[str, Any]).decode
_encode = msgspec.json.Encoder().encode
_INSERT_NODE: Final = (
    f"INSERT INTO node (id, state, {NODE_COLUMNS}, changed_by, feed_sequence,"
    " arrived_ms) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
)
_INSERT_GHOST: Final = f"INSERT INTO node (id, state, key) VALUES (?, {GHOST}, ?)"
_INDEXED: Final = {
    "state": 2,
    "type": 5,
    "network": 6,
    "metadata": 7,
    "created_ms": 8,
    "updated_ms": 9,
    "feed_sequence": 14,
    "arrived_ms": 15,
}
"""The columns of indexes, with their parameter numbers in a row of `_node_rows`."""
_OF_FEED: Final = frozenset({"feed_sequence", "arrived_ms"})
_READ_INDEXED: Final = f"SELECT {', '.join(_INDEXED)} FROM node WHERE id = ?"


def read_node(connection: apsw.Connection, number: int) -> Node | None:
    """Return the node of a row, visible or trashed; None if only its key is known."""
    row = connection.execute(_READ_NODE, (number,)).fetchone()
    return None if row is None else to_node(row)


def absent_node(
    connection: apsw.Connection, index: GraphIndex, key: str, field: str = ""
) -> NotFoundError:
    """Return the error for a node that is not visible, perhaps as it is in the trash.

    `field` is that of the request which names it, if it has several.
    """
    row = connection.execute(_IN_TRASH, (index.keys.number(key),)).fetchone()
    return absence_of(key, field, is_in_trash=row is not None)


def absence_of(key: str, field: str, *, is_in_trash: bool) -> NotFoundError:
    """Return the error for a node that is not there, or that somebody deleted."""
    if is_in_trash and field:
        message = Message(
            "node.end_in_trash",
            "The note '{key}' ({field}) is in the trash. 'fractality restore-node'"
            " restores it.",
            key=key,
            field=field,
        )
    elif is_in_trash:
        message = Message(
            "node.in_trash",
            "The note '{key}' is in the trash. 'fractality restore-node' restores it.",
            key=key,
        )
    elif field:
        message = Message(
            "node.end_not_found",
            "There is no note '{key}' ({field}).",
            key=key,
            field=field,
        )
    else:
        message = Message("node.not_found", "There is no note '{key}'.", key=key)
    return NotFoundError(message)


def to_node(row: Sequence[Any]) -> Node:
    """Make a node from the columns `NODE_COLUMNS`."""
    key, label, kind, network, metadata, created, updated, version, deleted, body = row
    decoded: Metadata = {} if metadata is None else _decode_metadata(metadata)
    return Node(
        key,
        label,
        kind,
        decoded,
        network,
        created,
        updated,
        version,
        deleted,
        body == 1,
    )


def read_edge(
    connection: apsw.Connection, index: GraphIndex, number: int
) -> Edge | None:
    """Return the edge of a row, present or removed."""
    row = connection.execute(_READ_EDGE, (number,)).fetchone()
    return None if row is None else to_edge(row, index)


def read_edges(
    connection: apsw.Connection, index: GraphIndex, numbers: Iterable[int]
) -> Iterator[Edge]:
    """Yield the edges of rows, present or removed."""
    rows = connection.executemany(_READ_EDGE, [(number,) for number in numbers])
    return (to_edge(row, index) for row in rows)


def read_weight(connection: apsw.Connection, number: int) -> float:
    """Return the weight of the edge of a row."""
    row = connection.execute(
        "SELECT weight FROM edge WHERE id = ?", (number,)
    ).fetchone()
    return 0.0 if row is None else float(row[0])


def to_edge(row: Sequence[Any], index: GraphIndex) -> Edge:
    """Make an edge from the columns `EDGE_COLUMNS`."""
    source, target, kind, weight, metadata, created, version, state = row
    source_key, target_key = index.keys.key(source), index.keys.key(target)
    name = index.edge_types[kind]
    decoded: Metadata = {} if metadata is None else _decode_metadata(metadata)
    return Edge(
        edge_id(source_key, name, target_key),
        source_key,
        target_key,
        name,
        weight,
        decoded,
        created,
        version,
        state == REMOVED,
    )


def node_state(node: Node | None) -> int:
    """Return a node row's `state` value; None is a key without a node."""
    if node is None:
        return GHOST
    if node.key in UNLISTED:
        return UNLISTED_STATE
    return VISIBLE if node.deleted_ms is None else TRASHED


def insert_ghosts(
    connection: apsw.Connection, rows: Iterable[tuple[int, NodeKey]]
) -> None:
    """Insert rows that have only a number and a key, and no node yet."""
    connection.executemany(_INSERT_GHOST, rows)


def insert_nodes(
    connection: apsw.Connection,
    rows: Iterable[tuple[int, Node]],
    authors: Mapping[int, int],
    stamps: FeedStamps,
) -> None:
    """Insert a row for each (number, node).

    `authors` has the local numbers of the devices that changed them, by node number.
    """
    connection.executemany(_INSERT_NODE, _node_rows(rows, authors, stamps))


def update_nodes(
    connection: apsw.Connection,
    rows: Iterable[tuple[int, Node]],
    authors: Mapping[int, int],
    stamps: FeedStamps,
) -> None:
    """Replace the values of node rows.

    `authors` has the local numbers of the devices that changed them, by node number.
    Other rows keep theirs, as they do if they already had the latest change.
    """
    by_columns = defaultdict[tuple[str, ...], list[_NodeRow]](list)
    for row in _node_rows(rows, authors, stamps):
        for stored in connection.execute(_READ_INDEXED, row[:1]):
            pairs = zip(_INDEXED.items(), stored, strict=True)
            changed = tuple(name for (name, at), old in pairs if row[at - 1] != old)
            if row[_INDEXED["feed_sequence"] - 1] is None:
                changed = tuple(name for name in changed if name not in _OF_FEED)
            by_columns[changed].append(row)
    for changed, group in by_columns.items():
        connection.executemany(_update_statement(changed), group)


def _update_statement(indexed: Iterable[str]) -> str:
    """Return the statement that sets all columns without an index, and some with one.

    SQLite writes a page of each index whose column is set, even to the same value.
    """
    columns = "".join(f"{name} = ?{_INDEXED[name]}, " for name in indexed)
    return (
        f"UPDATE node SET {columns}label = ?4, version = ?10, deleted_ms = ?11,"
        " has_body = ?12, changed_by = iif(updated_ms IS ?9 AND version IS ?10,"
        " changed_by, ifnull(?13, changed_by)) WHERE id = ?1"
        " AND ?15 IS ?15"  # a statement must have as many parameters as it gets
    )


def empty_nodes(
    connection: apsw.Connection, keys: Mapping[int, NodeKey], stamps: FeedStamps
) -> None:
    """Clear node rows, except for their key and their position in the feed."""
    rows = [(number,) for number in keys]
    connection.executemany(
        f"{EMPTY_NODES}, feed_sequence = ifnull(?, feed_sequence) WHERE id = ?",
        [(stamps.sequences.get(key), number) for number, key in keys.items()],
    )
    connection.executemany("DELETE FROM node_text WHERE rowid = ?", rows)
    connection.executemany("DELETE FROM file_text WHERE node = ?", rows)


def insert_edges(
    connection: apsw.Connection,
    index: GraphIndex,
    rows: Iterable[tuple[int, Edge]],
) -> None:
    """Add rows for new edge numbers, which the index must already have."""
    sources, targets, types = (
        index.edges.sources,
        index.edges.targets,
        index.edges.types,
    )
    connection.executemany(
        "INSERT INTO edge (id, source, target, type, weight, metadata,"
        " created_ms, version, state) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
        [
            (
                number,
                sources[number],
                targets[number],
                types[number],
                edge.weight,
                _encode(edge.metadata).decode() if edge.metadata else None,
                edge.created_ms,
                edge.version,
                REMOVED if edge.is_deleted else PRESENT,
            )
            for number, edge in rows
        ],
    )


def update_edges(connection: apsw.Connection, rows: Iterable[tuple[int, Edge]]) -> None:
    """Replace the values of edge rows; the ends and type of an edge never change."""
    connection.executemany(
        "UPDATE edge SET (weight, metadata, created_ms, version, state) ="
        " (?2, ?3, ?4, ?5, ?6) WHERE id = ?1",
        [(number, *_edge_values(edge)) for number, edge in rows],
    )


def edge_state(edge: Edge) -> int:
    """Return the state column of an edge."""
    return REMOVED if edge.is_deleted else PRESENT


def _node_rows(
    rows: Iterable[tuple[int, Node]], authors: Mapping[int, int], stamps: FeedStamps
) -> list[_NodeRow]:
    """Return the SQL parameters for inserting or updating node rows."""
    sequences, now_ms = stamps.sequences, stamps.now_ms
    return [
        (
            number,
            node_state(node),
            node.key,
            node.label,
            node.type,
            node.network,
            _metadata(node.metadata),
            node.created_ms,
            node.updated_ms,
            node.version,
            node.deleted_ms,
            1 if node.has_body else None,
            authors.get(number),
            sequences.get(node.key),
            now_ms if node.updated_ms < now_ms else None,
        )
        for number, node in rows
    ]


def _edge_values(edge: Edge) -> tuple[float, str | None, int, int, int]:
    return (
        edge.weight,
        _metadata(edge.metadata),
        edge.created_ms,
        edge.version,
        edge_state(edge),
    )


def _metadata(metadata: Metadata) -> str | None:
    return _encode(metadata).decode() if metadata else None
