"""Lists nodes by the time of their last change or of their creation, latest first."""

from typing import Any, Final, Literal, TypeAlias

import apsw
import msgspec

from crdt.graph.records import DEFAULT_NETWORK, DEFAULT_NODE_TYPE, Node
from crdt.ids import KEY_END
from crdt.index.graph_index import TRASHED, VISIBLE
from crdt.read_model.past.node_past import IN_TRASH_SINCE
from crdt.read_model.rows import NODE_COLUMNS, to_node

TimeOrder: TypeAlias = Literal["updated", "created"]
TimePlace: TypeAlias = tuple[int, int]
"""A place in a list: (time in ms, number of the node)."""
_ORDERS: Final[dict[TimeOrder, tuple[str, str]]] = {
    "updated": ("updated_ms", "node_by_change"),
    "created": ("created_ms", "node_by_creation"),
}
"""Column and index of each order."""
_RARE: Final = 2_000


class RecentQuery(msgspec.Struct, frozen=True):
    """Which nodes to list, and by which of their times."""

    order: TimeOrder
    since_ms: int
    until_ms: int
    """The first moment that is too late."""
    prefix: str = ""
    """Of the key."""
    node_type: str | None = None
    network: str | None = None
    in_trash: bool = False
    deleted_since_ms: int = 0
    """Of a node in the trash: when this device heard of it at the earliest."""


def read_recent(
    connection: apsw.Connection,
    query: RecentQuery,
    after: TimePlace | None,
    limit: int,
    *,
    has_indexes: bool = True,
) -> list[tuple[TimePlace, Node]]:
    """Return nodes with their places, beginning after the place `after`.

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
    """Whether sorting all these nodes is faster than looking for them by time."""
    rows = connection.execute(
        f"SELECT count(*) FROM (SELECT 1 FROM node INDEXED BY node_by_{column} WHERE"
        f" {column} = ? AND {column} != '{usual}' AND state = {VISIBLE} LIMIT ?)",
        (wanted, _RARE),
    ).fetchall()
    return rows != [(_RARE,)]
