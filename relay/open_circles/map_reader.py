"""Reads an open circle's topics, with their posts and neighbours.

Each function reads many topics in one query, with a row limit for each.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Final

import msgspec

from crdt.ids import CircleId
from relay.database.connecting import PostgresConnection


class MapCircle(msgspec.Struct, frozen=True):
    """An open circle, and the state of its map."""

    circle_id: bytes
    name: str
    preset: int
    members: int
    contributions: int
    nodes: int
    fingerprint: bytes | None
    """A hash of the posts from which the topics were computed; None before that."""
    result_hash: bytes | None
    computed_at: datetime | None


class MapNode(msgspec.Struct, frozen=True):
    """A consensus node of an open circle."""

    circle_id: bytes
    node_key: bytes
    label: str
    score: int
    counted_authors: int
    contributor_count: int
    member_count: int
    affirm: int
    dissent: int
    label_affirm: int
    label_dissent: int


class MapContribution(msgspec.Struct, frozen=True):
    """A published text."""

    circle_id: bytes
    contribution_id: bytes
    author_id: bytes
    epoch: int
    text: str


class MapMoment(msgspec.Struct, frozen=True):
    """The state of a node at the end of an hour in which it changed."""

    hour: datetime
    score: int
    counted_authors: int
    contributor_count: int
    member_count: int


class MapChange(msgspec.Struct, frozen=True):
    """The state of a node after one change."""

    changed_at: datetime
    score: int
    counted_authors: int
    contributor_count: int
    member_count: int


class PageStart(msgspec.Struct, frozen=True):
    """A pagination cursor: the position of the previous page's last node."""

    score: int
    key: bytes


_NODE: Final = ", ".join(f"consensus_node.{name}" for name in MapNode.__struct_fields__)
TEXT_COLUMNS: Final = ", ".join(
    f"contribution.{name}" for name in MapContribution.__struct_fields__
)
_MOMENT: Final = ", ".join(MapMoment.__struct_fields__)
_CHANGE: Final = ", ".join(MapChange.__struct_fields__)
_END_OF_TIME: Final = datetime(9000, 1, 1, tzinfo=UTC)


async def read_circles(
    connection: PostgresConnection, circles: Sequence[CircleId]
) -> dict[CircleId, MapCircle]:
    """Return the circles that the relay keeps, by their ids."""
    found = {}
    for circle in circles:  # one by one, so that each query asks one machine
        row = await connection.fetchrow(
            "SELECT circle_id, name, preset, members, contributions, (SELECT count(*)"
            " FROM consensus_node WHERE circle_id = $1) AS nodes, fingerprint,"
            " result_hash, computed_at FROM open_circle WHERE circle_id = $1",
            circle,
        )
        if row is not None:
            found[circle] = MapCircle(**row)
    return found


async def read_page(
    connection: PostgresConnection,
    circle: CircleId,
    first: int,
    after: PageStart | None,
) -> list[MapNode]:
    """Return the nodes of a circle, those that resonate most first."""
    start = after or PageStart(2**31 - 1, b"")
    rows = await connection.fetch(
        f"SELECT {_NODE} FROM consensus_node WHERE circle_id = $1"
        " AND score <= $2 AND (score < $2 OR node_key > $3)"
        " ORDER BY score DESC, node_key LIMIT $4",
        circle,
        start.score,
        start.key,
        first,
    )
    return [MapNode(**row) for row in rows]


async def read_nodes(
    connection: PostgresConnection, circle: CircleId, keys: Sequence[bytes]
) -> dict[bytes, MapNode]:
    """Return the nodes in `keys` that exist."""
    rows = await connection.fetch(
        f"SELECT {_NODE} FROM consensus_node"
        " WHERE circle_id = $1 AND node_key = ANY($2::bytea[])",
        circle,
        keys,
    )
    return {row["node_key"]: MapNode(**row) for row in rows}


async def read_members(
    connection: PostgresConnection, circle: CircleId, keys: Sequence[bytes], first: int
) -> Mapping[bytes, list[MapContribution]]:
    """Return the first contributions of each node, in the order of their ids."""
    rows = await connection.fetch(
        f"SELECT wanted.node_key AS node, {TEXT_COLUMNS} FROM unnest($2::bytea[])"
        " AS wanted (node_key) CROSS JOIN LATERAL (SELECT * FROM node_member"
        " WHERE circle_id = $1 AND node_key = wanted.node_key"
        " ORDER BY contribution_id LIMIT $3) AS member JOIN contribution"
        " ON contribution.circle_id = $1"
        " AND contribution.contribution_id = member.contribution_id"
        " ORDER BY contribution.contribution_id",
        circle,
        keys,
        first,
    )
    found = defaultdict[bytes, list[MapContribution]](list)
    for node, *values in rows:
        found[node].append(MapContribution(*values))
    return found


async def read_near(
    connection: PostgresConnection, circle: CircleId, keys: Sequence[bytes]
) -> Mapping[bytes, list[tuple[MapNode, int]]]:
    """Return for each node those near it, with their similarity in basis points."""
    rows = await connection.fetch(
        f"SELECT node_edge.node_key AS node, similarity, {_NODE} FROM node_edge"
        " JOIN consensus_node ON consensus_node.circle_id = $1"
        " AND consensus_node.node_key = other_key"
        " WHERE node_edge.circle_id = $1 AND node_edge.node_key = ANY($2::bytea[])"
        " ORDER BY similarity DESC, other_key",
        circle,
        keys,
    )
    found = defaultdict[bytes, list[tuple[MapNode, int]]](list)
    for node, similarity, *values in rows:
        found[node].append((MapNode(*values), similarity))
    return found


async def read_evolution(
    connection: PostgresConnection,
    circle: CircleId,
    keys: Sequence[bytes],
    since: datetime,
    limit: int,
) -> Mapping[bytes, list[MapMoment]]:
    """Return each node's hourly history, beginning with its state at `since`.

    The oldest moment comes first. There are at most `limit` of all nodes together.
    """
    rows = await connection.fetch(
        f"SELECT node_key, {_MOMENT} FROM activity_hourly WHERE circle_id = $1"
        " AND node_key = ANY($2::bytea[])"
        " AND hour >= coalesce((SELECT max(earlier.hour)"
        " FROM activity_hourly AS earlier WHERE earlier.circle_id = $1"
        " AND earlier.node_key = activity_hourly.node_key AND earlier.hour <= $3), $3)"
        " ORDER BY hour LIMIT $4",
        circle,
        keys,
        since,
        limit,
    )
    found = defaultdict[bytes, list[MapMoment]](list)
    for node, *values in rows:
        found[node].append(MapMoment(*values))
    return found


async def read_changes(
    connection: PostgresConnection,
    circle: CircleId,
    keys: Sequence[bytes],
    first: int,
    before: datetime | None,
) -> Mapping[bytes, list[MapChange]]:
    """Return the last changes of each node before a time, the newest first."""
    rows = await connection.fetch(
        "SELECT change.* FROM unnest($2::bytea[]) AS wanted (node_key) CROSS JOIN"
        f" LATERAL (SELECT node_key, {_CHANGE} FROM activity WHERE circle_id = $1"
        " AND node_key = wanted.node_key AND changed_at < $4"
        " ORDER BY changed_at DESC LIMIT $3) AS change ORDER BY changed_at DESC",
        circle,
        keys,
        first,
        before or _END_OF_TIME,
    )
    found = defaultdict[bytes, list[MapChange]](list)
    for node, *values in rows:
        found[node].append(MapChange(*values))
    return found


async def read_active(
    connection: PostgresConnection, circle: CircleId, since: datetime, first: int
) -> list[MapNode]:
    """Return the nodes that changed since a time, those that resonate most first."""
    rows = await connection.fetch(
        f"SELECT {_NODE} FROM consensus_node WHERE circle_id = $1 AND EXISTS (SELECT"
        " FROM activity_hourly WHERE activity_hourly.circle_id = $1"
        " AND activity_hourly.node_key = consensus_node.node_key AND hour >= $2)"
        " ORDER BY score DESC, node_key LIMIT $3",
        circle,
        since,
        first,
    )
    return [MapNode(**row) for row in rows]
