"""Lists nodes by key, by energy, or by the time of their change or creation."""

import json
from collections.abc import Iterable, Sequence
from typing import Any, Final, Literal

import apsw
import msgspec

from crdt.graph.records import DEFAULT_NETWORK, DEFAULT_NODE_TYPE, MINOR_TYPES, Node
from crdt.graph.scope import NodeScope
from crdt.ids import KEY_END
from crdt.index.graph_index import TRASHED, VISIBLE, GraphIndex
from crdt.index.liveliest import liveliest
from crdt.read_model.origins import IN_FOLDER, PATH
from crdt.read_model.past.node_past import IN_TRASH_SINCE
from crdt.read_model.rows import NODE_COLUMNS, to_node

type TimeOrder = Literal["updated", "created"]
type TimePlace = tuple[int, int]
"""A cursor in a list by time: (time in ms, node number)."""
_ORDERS: Final[dict[TimeOrder, tuple[str, str]]] = {
    "updated": ("updated_ms", "node_by_change"),
    "created": ("created_ms", "node_by_creation"),
}
"""Column and index of each order."""
_RARE: Final = 2_000
IS_WRITTEN: Final = f"type NOT IN {MINOR_TYPES}"


class RecentQuery(msgspec.Struct, frozen=True):
    """Which nodes to list, and by which of their times."""

    order: TimeOrder
    since_ms: int
    until_ms: int
    """The exclusive end of the period."""
    prefix: str = ""
    """A key prefix."""
    node_type: str | None = None
    network: str | None = None
    in_trash: bool = False
    deleted_since_ms: int = 0
    """Lower bound for the time at which this device learned of a node's deletion."""
    is_written: bool = False
    """Whether to leave out nodes of `MINOR_TYPES`."""


class ChosenNodes(NodeScope, frozen=True):
    """A scope that is limited to listed nodes, such as those with a tag."""

    numbers: Sequence[int] = ()
    is_inverted: bool = False
    """Whether the scope excludes the listed nodes instead."""


class OtherTypes(NodeScope, frozen=True):
    """A scope that leaves out the nodes of some types."""

    excluded: tuple[str, ...] = ()


class ChangedNodes(NodeScope, frozen=True):
    """A scope that is limited to nodes whose last change lies in a period."""

    since_ms: int = 0
    until_ms: int = 0
    """The exclusive end of the period."""


class NodesInFolder(NodeScope, frozen=True):
    """A scope that has only the nodes from a folder, and from those below it."""

    folder: str = ""
    """Its path in a source, which may begin with the name of that source."""


def scope_conditions(scopes: Iterable[NodeScope]) -> tuple[list[str], list[str]]:
    """Return the SQL conditions for a node that is in each scope, and their values."""
    conditions: list[str] = []
    values: list[str] = []
    for scope in scopes:
        if isinstance(scope, ChosenNodes):
            operator = "NOT IN" if scope.is_inverted else "IN"
            conditions.append(f"node.id {operator} (SELECT value FROM json_each(?))")
            values.append(json.dumps(scope.numbers))
        elif isinstance(scope, OtherTypes):
            conditions.append(f"type NOT IN ({', '.join('?' * len(scope.excluded))})")
            values += scope.excluded
        elif isinstance(scope, ChangedNodes):
            conditions.append(f"node.updated_ms >= {scope.since_ms:d}")
            conditions.append(f"node.updated_ms < {scope.until_ms:d}")
        elif isinstance(scope, NodesInFolder):
            conditions.append(IN_FOLDER)
            values += [f"{scope.folder.strip('/')}/"] * 2
        if scope.folders:
            conditions.append(
                f"EXISTS (SELECT 1 FROM json_each(?) WHERE instr({PATH}, value) = 1)"
            )
            values.append(json.dumps([f"{each}/" for each in scope.folders]))
        for column, names, usual in (
            ("type", scope.types, DEFAULT_NODE_TYPE),
            ("network", scope.networks, DEFAULT_NETWORK),
        ):
            if names:
                conditions.append(f"{column} IN ({', '.join('?' * len(names))})")
                values += names
            # The indexes node_by_type and node_by_network leave out default values.
            # SQLite uses them only if the statement itself excludes these values.
            if names and usual not in names:
                conditions.append(f"{column} != '{usual}'")
    return conditions, values


def read_by_key(
    connection: apsw.Connection,
    scope: NodeScope,
    keys: tuple[str, str],
    limit: int,
    *,
    updated_since_ms: int | None,
    deleted_since_ms: int | None,
) -> list[Node]:
    """Return nodes in key order. `keys` is (key to start after, key prefix).

    With `deleted_since_ms`, it lists the trash.
    """
    after, prefix = keys
    conditions, names = scope_conditions([scope])
    state = VISIBLE if deleted_since_ms is None else TRASHED
    # Few nodes are in the trash, or recent: `+` avoids a walk through all keys.
    key = "key" if state == VISIBLE and updated_since_ms is None else "+key"
    conditions += (f"{key} > ?", f"{key} >= ?", f"{key} < ?")
    conditions.append(f"{'' if updated_since_ms is None else '+'}state = {state}")
    values: list[Any] = [*names, after, prefix, prefix + KEY_END]
    if updated_since_ms is not None:
        conditions.append(
            f"id IN (SELECT id FROM main.node WHERE state = {state} AND updated_ms >= ?"
            " UNION ALL SELECT id FROM main.node WHERE arrived_ms >= ?)"
        )
        values += (updated_since_ms, updated_since_ms)
    if deleted_since_ms is not None:
        conditions.append(IN_TRASH_SINCE)
        values += (deleted_since_ms, deleted_since_ms)
    rows = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE {' AND '.join(conditions)}"
        f" ORDER BY {key} LIMIT ?",
        (*values, limit),
    )
    return [to_node(row) for row in rows]


def last_changed(
    connection: apsw.Connection, scopes: Sequence[NodeScope], limit: int
) -> list[int]:
    """Return the numbers of the nodes in some scopes: notes first, then by time."""
    conditions, values = scope_conditions(scopes)
    rows = connection.execute(
        "SELECT id FROM node"
        f" WHERE {' AND '.join([f'+state = {VISIBLE}', *conditions])}"
        f" ORDER BY {IS_WRITTEN} DESC, updated_ms DESC, id DESC LIMIT ?",
        (*values, limit),
    )
    return [number for (number,) in rows]


def count_of_type(connection: apsw.Connection, node_type: str) -> int:
    """Return the number of visible nodes of a type other than the default one."""
    query = (
        "SELECT count(*) FROM node INDEXED BY node_by_type"
        f" WHERE type = ? AND type != '{DEFAULT_NODE_TYPE}' AND state = {VISIBLE}"
    )
    return int(connection.execute(query, (node_type,)).get)


def has_changes_between(
    connection: apsw.Connection, after_ms: int, until_ms: int
) -> bool:
    """Whether the last change of any visible node lies in a period."""
    query = (
        f"SELECT 1 FROM node INDEXED BY node_by_change WHERE state = {VISIBLE}"
        " AND updated_ms > ? AND updated_ms <= ? LIMIT 1"
    )
    return bool(connection.execute(query, (after_ms, until_ms)).get)


def read_liveliest(
    connection: apsw.Connection,
    index: GraphIndex,
    now_ms: int,
    limit: int,
    *,
    is_written: bool = False,
) -> list[Node]:
    """Return the most energetic nodes, in order. `is_written` excludes tags,
    placeholders and attachments.
    """
    count = limit
    while True:
        numbers = liveliest(index, now_ms, count)
        rows = connection.execute(
            f"SELECT id, {NODE_COLUMNS} FROM node WHERE state = {VISIBLE}"
            f" AND {IS_WRITTEN if is_written else 'true'}"
            " AND id IN (SELECT value FROM json_each(?))",
            (json.dumps(numbers),),
        )
        nodes = {number: to_node(columns) for number, *columns in rows}
        if len(nodes) >= limit or len(numbers) < count:
            return [nodes[number] for number in numbers if number in nodes][:limit]
        count *= 8  # only some of the nodes are wanted


def read_recent(
    connection: apsw.Connection,
    query: RecentQuery,
    after: TimePlace | None,
    limit: int,
    *,
    has_indexes: bool = True,
) -> list[tuple[TimePlace, Node]]:
    """Return (cursor, node) pairs by time, starting after the cursor `after`.

    Without `has_indexes`, `node` is a view, and SQLite chooses the index itself.
    """
    time, index = _ORDERS[query.order]
    state = TRASHED if query.in_trash else VISIBLE
    conditions = [f"state = {state}", f"{time} >= ?", f"({time}, id) < (?, ?)"]
    place = min((query.until_ms, 0), after or (query.until_ms, 0))
    values: list[Any] = [query.since_ms, *place]
    for column, wanted, usual in (
        ("type", query.node_type, DEFAULT_NODE_TYPE),
        ("network", query.network, DEFAULT_NETWORK),
    ):
        if wanted is None:
            continue
        conditions.append(f"{column} = ?")
        values.append(wanted)
        if wanted != usual and not query.in_trash:
            conditions.append(f"{column} != '{usual}'")
            if has_indexes and _is_rare(connection, column, wanted, usual):
                index = f"node_by_{column}"
    if query.in_trash:
        conditions.append(IN_TRASH_SINCE)
        values += (query.deleted_since_ms, query.deleted_since_ms)
    if query.is_written:
        conditions.append(IS_WRITTEN)
    if query.prefix:
        conditions.append("key >= ? AND key < ?")
        values += (query.prefix, query.prefix + KEY_END)
    rows: list[tuple[Any, ...]] = connection.execute(
        f"SELECT {time}, id, {NODE_COLUMNS} FROM node"
        f"{f' INDEXED BY {index}' if has_indexes else ''}"
        f" WHERE {' AND '.join(conditions)} ORDER BY {time} DESC, id DESC LIMIT ?",
        (*values, limit),
    ).fetchall()
    return [((row[0], row[1]), to_node(row[2:])) for row in rows]


def _is_rare(connection: apsw.Connection, column: str, wanted: str, usual: str) -> bool:
    """Whether so few nodes have a column value that sorting beats the time index."""
    rows = connection.execute(
        f"SELECT count(*) FROM (SELECT 1 FROM node INDEXED BY node_by_{column} WHERE"
        f" {column} = ? AND {column} != '{usual}' AND state = {VISIBLE} LIMIT ?)",
        (wanted, _RARE),
    ).fetchall()
    return rows != [(_RARE,)]
