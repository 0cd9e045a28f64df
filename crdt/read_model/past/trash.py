"""Says how long nodes stay in the trash, and which have expired."""

import json
from collections.abc import Sequence
from typing import Final

import apsw

from crdt.graph.origin import IS_PERSONAL_COPY, NOT_ERASED, NOT_SET_ASIDE, ORIGIN
from crdt.graph.records import Node
from crdt.graph.schema import MAX_TIME_MS
from crdt.index.graph_index import TRASHED
from crdt.read_model.past.node_past import (
    DELETED_BY_SOMEBODY,
    IN_TRASH_SINCE,
    TRASH_MS,
    TRASH_START,
    last_heard_ms,
)
from crdt.read_model.rows import NODE_COLUMNS, to_node
from crdt.store.withheld_trash import IS_WITHHELD

_HAS_CONTENT: Final = (
    f"state = {TRASHED} AND ({NOT_ERASED}) AND ({NOT_SET_ASIDE} OR"
    f" {DELETED_BY_SOMEBODY})"
)
"""SQL condition for nodes that were deleted, or left behind by a rename."""
_NAMES_NOTE: Final = f"(type = 'placeholder' AND label != key AND ({NOT_ERASED}))"
"""SQL condition for placeholders whose label tells more than their key."""


def trash_start_ms(connection: apsw.Connection) -> int | None:
    """Return the earliest time from which the trash's retention is counted, or None."""
    query = "SELECT value FROM setting WHERE name = ?"
    value = connection.execute(query, (TRASH_START,)).get
    return None if value is None else int(value)


def set_emptying(connection: apsw.Connection, now_ms: int, *, is_on: bool) -> None:
    """Store whether the trash empties itself, in the caller's transaction.

    Turning it on restarts the retention period of all nodes in the trash.
    """
    start_ms = trash_start_ms(connection) if is_on else MAX_TIME_MS
    if is_on and start_ms in (None, MAX_TIME_MS):
        query = f"SELECT 1 FROM node WHERE {_HAS_CONTENT} LIMIT 1"
        start_ms = now_ms if connection.execute(query).get else 0
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (TRASH_START, start_ms),
    )


def expiry_ms(connection: apsw.Connection, number: int, deleted_ms: int) -> int:
    """Return until when a node can be restored from the trash."""
    heard_ms = last_heard_ms(connection, number)
    return max(deleted_ms, heard_ms, trash_start_ms(connection) or 0) + TRASH_MS


def expired_nodes(
    connection: apsw.Connection, before_ms: int, limit: int, ended: Sequence[str]
) -> list[Node]:
    """Return nodes that this device has had in the trash since before a time.

    Other devices have acknowledged their last change. The personal copy of a shared
    note is among them only if `ended` has its key.
    """
    start_ms = trash_start_ms(connection)
    if start_ms is None or start_ms >= before_ms:
        return []
    rows = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE {_HAS_CONTENT} AND updated_ms < ?1"
        " AND deleted_ms < ?1 AND id NOT IN (SELECT node FROM node_change)"
        " AND NOT EXISTS (SELECT 1 FROM node_past WHERE node = node.id AND"
        f" time_ms >= ?1) AND (NOT {IS_PERSONAL_COPY} OR"
        " key IN (SELECT value FROM json_each(?3))) LIMIT ?2",
        (before_ms, limit, json.dumps(ended)),
    )
    return [to_node(row) for row in rows]


def nodes_to_withhold(connection: apsw.Connection, limit: int) -> list[Node]:
    """Return trashed nodes whose content or file name a new member would get."""
    rows = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE state = {TRASHED} AND NOT {IS_WITHHELD}"
        f" AND ({_HAS_CONTENT} OR instr(metadata, '\"{ORIGIN}\":') OR {_NAMES_NOTE})"
        " LIMIT ?",
        (limit,),
    )
    return [to_node(row) for row in rows]


def trashed_nodes(connection: apsw.Connection) -> list[tuple[str, str]]:
    """Return the key and label of each node that emptying the trash erases.

    That is every deleted node, listed or not, but the personal copies of shared notes.
    """
    rows = connection.execute(
        f"SELECT key, label FROM node WHERE {_HAS_CONTENT} AND NOT {IS_PERSONAL_COPY}"
    )
    return [(key, label) for key, label in rows]


def count_restorable(connection: apsw.Connection, now_ms: int) -> int:
    """Return how many nodes the trash lists."""
    query = f"SELECT count(*) FROM node WHERE state = {TRASHED} AND {IN_TRASH_SINCE}"
    return int(connection.execute(query, (now_ms - TRASH_MS,) * 2).get)
