"""Finds the notes that left for other spaces, and the records of their moves."""

from collections.abc import Collection
from typing import Final

import apsw

from crdt.graph.ancestry import ANCESTRY
from crdt.graph.moves import MOVES, Move, records_in
from crdt.graph.origin import (
    ERASURE_UNDONE,
    FOLLOWED,
    FORMER,
    FORWARDED,
    MOVED,
    NOT_ERASED,
    moved_to,
)
from crdt.graph.records import Node
from crdt.ids import KEY_END, NodeKey
from crdt.index.graph_index import TRASHED, VISIBLE
from crdt.read_model.rows import NODE_COLUMNS, to_node
from crdt.store.devices import OWN_DEVICE
from crdt.store.sources.departures import read_pending

_HAS_MARK: Final = f"instr(metadata, '\"{MOVED}\":[')"
_RECORDS: Final = "FROM node WHERE key > ?1 AND key < ?1 || ?2"


def count_records(connection: apsw.Connection, field: str = MOVES) -> int:
    """Return the number of nodes that hold records in a `field`. It never falls."""
    query = f"SELECT count(*) {_RECORDS} AND +state > 0"
    return int(connection.execute(query, (f"{field}/", KEY_END)).get)


def read_records[Record](
    connection: apsw.Connection, field: str, kind: type[Record]
) -> list[Record]:
    query = f"SELECT {NODE_COLUMNS} {_RECORDS} AND +state > 0"
    nodes = map(to_node, connection.execute(query, (f"{field}/", KEY_END)))
    return [each for node in nodes for each in records_in(node, field, kind)]


def read_moves(connection: apsw.Connection) -> list[Move]:
    return read_records(connection, MOVES, Move)


def has_moves(connection: apsw.Connection) -> bool:
    """Whether a store has the record of a move, or a departure that awaits one."""
    return bool(count_records(connection) or read_pending(connection))


def moved_nodes(connection: apsw.Connection) -> list[Node]:
    """Return the nodes in the trash that were moved to other spaces."""
    rows = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE state = ? AND {_HAS_MARK}", (TRASHED,)
    )
    return [node for node in map(to_node, rows) if moved_to(node) is not None]


def with_former_paths(connection: apsw.Connection, since_ms: int) -> list[Node]:
    """Return the renamed and the moved nodes that have changed since a time."""
    rows = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE state IN ({VISIBLE}, {TRASHED})"
        f" AND updated_ms > ? AND (instr(metadata, '\"{FORMER}\":') OR {_HAS_MARK})",
        (since_ms,),
    )
    return [*map(to_node, rows)]


def changed_after_move(connection: apsw.Connection, after: int | None) -> list[NodeKey]:
    """Return the nodes that were once moved or erased, and are visible again or were
    last changed by another device.

    It reads the feed of changes `after` a sequence; None means all nodes.
    """
    was_moved = f"(instr(metadata, '\"{MOVED}\":') OR NOT ({NOT_ERASED}))"
    is_changed = f"+state = {VISIBLE} OR +changed_by != {OWN_DEVICE}"
    if after is not None:  # this device trashes one again that has followed its folder
        is_changed += f" OR instr(metadata, '\"{FOLLOWED}\":')"
    where = f"{was_moved} AND ({is_changed})"
    return [each.key for each in _in_feed(connection, where, after)]


def with_late_changes(
    connection: apsw.Connection, after: int | None, known: Collection[NodeKey]
) -> list[Node]:
    """Return the moved nodes that are visible again, or whose edits were forwarded.

    It reads the `known` nodes and those in the feed `after` a sequence; None means all.
    """
    # An erasure leaves `true` as the mark.
    where = (
        f"({_HAS_MARK} OR instr(metadata, '\"{MOVED}\":true'))"
        f" AND (+state = {VISIBLE} OR instr(metadata, '\"{FORWARDED}\":['))"
    )
    query = f"SELECT {NODE_COLUMNS} FROM node WHERE {where} AND key = ?"
    rows = [*connection.executemany(query, [(each,) for each in known])]
    found = *map(to_node, rows), *_in_feed(connection, where, after)
    return [*{each.key: each for each in found}.values()]


def with_lineage_marks(connection: apsw.Connection, after: int | None) -> list[Node]:
    """Return the erased and the unshared nodes, and the visible ones that were moved.

    It reads the feed of changes `after` a sequence; None means all nodes.
    """
    is_unshared = f"instr(metadata, '\"{ANCESTRY}\":[')"
    was_erased = f"NOT ({NOT_ERASED}) OR instr(metadata, '\"{ERASURE_UNDONE}\":true')"
    where = f"({was_erased} OR {is_unshared} OR (+state = {VISIBLE} AND {_HAS_MARK}))"
    return _in_feed(connection, where, after)


def _in_feed(connection: apsw.Connection, where: str, after: int | None) -> list[Node]:
    query = f"SELECT {NODE_COLUMNS} FROM node WHERE +state > 0 AND {where}"
    if after is None:
        return [*map(to_node, connection.execute(query))]
    rows = connection.execute(f"{query} AND feed_sequence > ?", (after,))
    return [*map(to_node, rows)]
