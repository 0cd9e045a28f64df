"""Stores this device's own notes about circles: published nodes, consensus history.

Rules of this file: everything here happens in the caller's transaction, and none of it
is ever sent to others.
"""

from collections.abc import Iterable, Mapping
from typing import Final

import apsw
import msgspec

from crdt.ids import CircleId, NodeKey
from crdt.store.circles.circles import CIRCLE_NUMBER

_ID_BYTES: Final = 32


class Published(msgspec.Struct, frozen=True):
    """A node of the graph that is published in a circle."""

    reference: bytes
    """The opaque id of the node's post in the circle."""
    node_key: NodeKey
    since_ms: int


class SeenNode(msgspec.Struct, frozen=True):
    """A consensus node as this device last noted it."""

    key: bytes
    members: tuple[bytes, ...]
    """Ids of contributions, sorted."""
    label: str
    score: int
    """Resonance, in basis points."""
    counted_authors: int
    contributor_count: int


def read_ledger(connection: apsw.Connection, circle: CircleId) -> list[Published]:
    """Return the published nodes, the oldest first."""
    return [
        Published(reference, NodeKey(node_key), since_ms)
        for reference, node_key, since_ms in connection.execute(
            "SELECT reference, node_key, since_ms FROM circle_ledger"
            f" WHERE circle = {CIRCLE_NUMBER} ORDER BY since_ms, reference",
            (circle,),
        )
    ]


def write_published(
    connection: apsw.Connection, circle: CircleId, published: Published
) -> None:
    """Note that a node is published; one that was already published keeps its time."""
    connection.execute(
        "INSERT INTO circle_ledger (circle, reference, node_key, since_ms)"
        f" VALUES ({CIRCLE_NUMBER}, ?, ?, ?)"
        " ON CONFLICT DO UPDATE SET node_key = excluded.node_key",
        (circle, published.reference, published.node_key, published.since_ms),
    )


def move_published(
    connection: apsw.Connection, former: NodeKey, present: NodeKey
) -> None:
    """Reassign a node's posts in all circles to the node `present`."""
    connection.execute(
        "UPDATE circle_ledger SET node_key = ? WHERE node_key = ?", (present, former)
    )


def delete_published(
    connection: apsw.Connection, circle: CircleId, reference: bytes
) -> None:
    """Note that a node is no longer published."""
    connection.execute(
        f"DELETE FROM circle_ledger WHERE circle = {CIRCLE_NUMBER} AND reference = ?",
        (circle, reference),
    )


def read_seen(connection: apsw.Connection, circle: CircleId) -> list[SeenNode]:
    """Return the last noted consensus nodes, ordered by key.

    Their figures are 0 if the history does not reach back to them.
    """
    return [
        SeenNode(key, _split(members), label, *(figure or 0 for figure in figures))
        for key, members, label, *figures in connection.execute(
            "SELECT node.key, node.members, label, score, counted_authors, authors"
            " FROM circle_node AS node LEFT JOIN circle_history AS last"
            " ON (last.circle, last.key, time_ms) = (node.circle, node.key, seen_ms)"
            f" WHERE node.circle = {CIRCLE_NUMBER} ORDER BY node.key",
            (circle,),
        )
    ]


def write_seen(
    connection: apsw.Connection,
    circle: CircleId,
    nodes: Iterable[SeenNode],
    now_ms: int,
) -> None:
    """Note the new state of consensus nodes, and add it to their history."""
    for each in nodes:
        connection.execute(
            "INSERT OR REPLACE INTO circle_node (circle, key, members, label, seen_ms)"
            f" VALUES ({CIRCLE_NUMBER}, ?, ?, ?, ?)",
            (circle, each.key, b"".join(each.members), each.label, now_ms),
        )
        figures = (
            each.score,
            each.counted_authors,
            each.contributor_count,
            len(each.members),
        )
        _write_history(connection, circle, each.key, now_ms, figures)


def write_faded(
    connection: apsw.Connection, circle: CircleId, keys: Iterable[bytes], now_ms: int
) -> None:
    """Note that consensus nodes are gone: their history ends with zeros."""
    for key in keys:
        connection.execute(
            f"DELETE FROM circle_node WHERE circle = {CIRCLE_NUMBER} AND key = ?",
            (circle, key),
        )
        _write_history(connection, circle, key, now_ms, (0, 0, 0, 0))


def write_continued(
    connection: apsw.Connection,
    circle: CircleId,
    former: bytes,
    present: bytes,
    now_ms: int,
) -> None:
    """Note that a node has another key since `now_ms`, and takes its history along.

    If another node had this key earlier, the history of that one is deleted.
    """
    connection.execute(
        f"DELETE FROM circle_node WHERE circle = {CIRCLE_NUMBER} AND key = ?",
        (circle, former),
    )
    connection.execute(
        f"DELETE FROM circle_history WHERE circle = {CIRCLE_NUMBER} AND key = ?"
        " AND time_ms < ?",
        (circle, present, now_ms),
    )
    connection.execute(
        "UPDATE OR IGNORE circle_history SET key = ?"
        f" WHERE circle = {CIRCLE_NUMBER} AND key = ?",
        (present, circle, former),
    )
    write_alias(connection, circle, former, present, now_ms)


def read_history(
    connection: apsw.Connection, circle: CircleId, key: bytes, since_ms: int = 0
) -> list[tuple[int, int, int, int, int]]:
    """Return the history of a consensus node since a time, the oldest row first.

    Each row has the time, the score, how many people contributed, how many of them
    count, and how many contributions there were.
    """
    return list(
        connection.execute(
            "SELECT time_ms, score, authors, counted_authors, members"
            f" FROM circle_history WHERE circle = {CIRCLE_NUMBER} AND key = ?"
            " AND time_ms >= ? ORDER BY time_ms",
            (circle, key, since_ms),
        )
    )


def drop_history(connection: apsw.Connection, circle: CircleId, before_ms: int) -> None:
    """Delete the history of all consensus nodes before a time."""
    connection.execute(
        f"DELETE FROM circle_history WHERE circle = {CIRCLE_NUMBER} AND time_ms < ?",
        (circle, before_ms),
    )


def read_aliases(
    connection: apsw.Connection, circle: CircleId
) -> Mapping[bytes, bytes]:
    """Return the present key of each consensus node that had another key before."""
    rows = connection.execute(
        f"SELECT former, present FROM circle_alias WHERE circle = {CIRCLE_NUMBER}",
        (circle,),
    )
    return {bytes(former): bytes(present) for former, present in rows}


def write_alias(
    connection: apsw.Connection,
    circle: CircleId,
    former: bytes,
    present: bytes,
    now_ms: int,
) -> None:
    """Note that key `present` succeeds `former` and all keys that `former` succeeded.

    A key that is present again is no longer an alias.
    """
    connection.execute(
        f"DELETE FROM circle_alias WHERE circle = {CIRCLE_NUMBER} AND former = ?",
        (circle, present),
    )
    connection.execute(
        "UPDATE circle_alias SET present = ?"
        f" WHERE circle = {CIRCLE_NUMBER} AND present = ?",
        (present, circle, former),
    )
    connection.execute(
        "INSERT OR REPLACE INTO circle_alias (circle, former, present, since_ms)"
        f" VALUES ({CIRCLE_NUMBER}, ?, ?, ?)",
        (circle, former, present, now_ms),
    )


def _write_history(
    connection: apsw.Connection,
    circle: CircleId,
    key: bytes,
    now_ms: int,
    figures: tuple[int, int, int, int],
) -> None:
    """Note score, counted authors, authors and members of a consensus node."""
    connection.execute(
        "INSERT OR REPLACE INTO circle_history"
        " (circle, key, time_ms, score, counted_authors, authors, members)"
        f" VALUES ({CIRCLE_NUMBER}, ?, ?, ?, ?, ?, ?)",
        (circle, key, now_ms, *figures),
    )


def _split(members: bytes) -> tuple[bytes, ...]:
    return tuple(
        members[start : start + _ID_BYTES]
        for start in range(0, len(members), _ID_BYTES)
    )
