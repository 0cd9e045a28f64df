"""Stores the consensus of open circles, and how each node changes with time.

Rule: a result is stored in one transaction, so a reader sees all of it or nothing.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime, timedelta
from typing import Any, Final

import msgspec

from crdt.errors import NotFoundError
from crdt.ids import CircleId
from relay.database.connecting import OPEN_SCHEMA, PostgresConnection
from relay.open_circles.halfvecs import CENTROID, from_halfvec, to_halfvec
from relay.open_circles.work import WorkKind, ask_for

_NODE_TABLES: Final = ("consensus_node", "node_member", "node_edge")
_FIGURES: Final = "score, counted_authors, contributor_count, member_count"
_MONTH_LOCK: Final = 0x6D6F6E7468
"""Names the advisory lock of the process that makes the partition of a month."""


class NodeState(msgspec.Struct, frozen=True):
    """Everything about a consensus node that the tables have."""

    key: bytes
    model: bytes
    label_id: bytes
    label: str
    score: int
    """The topic's displayed score, in basis points."""
    counted_authors: int
    contributor_count: int
    members: tuple[bytes, ...]
    affirm: int
    dissent: int
    """The number of votes against the topic; they survive a change of its label."""
    centroid: bytes
    """The topic's centroid, rounded to half precision as in the database."""
    near: tuple[tuple[bytes, int], ...]
    """(key, similarity in basis points) of the nodes most similar to it."""
    label_affirm: int = 0
    label_dissent: int = 0
    """The number of votes against the label's own text, as the report counts them."""

    @property
    def figures(self) -> tuple[int, int, int, int]:
        """The values that are recorded in the node's history."""
        return (
            self.score,
            self.counted_authors,
            self.contributor_count,
            len(self.members),
        )


class NewResult(msgspec.Struct, frozen=True):
    """A request to store how a result differs from the one before."""

    circle: CircleId
    result_hash: bytes
    fingerprint: bytes
    """A hash of the set of posts from which the result was computed."""
    members: int
    contributions: int
    computed_at: datetime
    changed: Sequence[NodeState]
    moved: frozenset[bytes]
    """Keys of the changed nodes whose `figures` differ."""
    gone: Sequence[bytes]
    continued: Mapping[bytes, bytes]
    """The successor's key for each removed node that has one."""
    hidden: Sequence[bytes] = ()
    """The ids of hidden texts, sorted."""


async def store_result(connection: PostgresConnection, result: NewResult) -> None:
    """Store a result and the changes of its nodes.

    Raises `NotFoundError` if the circle is gone: the database was emptied.
    """
    is_on_map = await connection.fetchval(
        "UPDATE open_circle SET result_hash = $2, fingerprint = $3, members = $4,"
        " contributions = $5, computed_at = $6,"
        # Avoids rewriting a long array that is unchanged.
        " hidden = CASE WHEN hidden = $7::bytea[] THEN hidden ELSE $7 END"
        " WHERE circle_id = $1 RETURNING sponsor IS NOT NULL",
        result.circle,
        result.result_hash,
        result.fingerprint,
        result.members,
        result.contributions,
        result.computed_at,
        result.hidden,
    )
    if is_on_map is None:
        raise NotFoundError("This relay does not keep that circle any more.")
    if not result.changed and not result.gone:
        return
    await _replace_nodes(connection, result)
    await _note_changes(connection, result)
    if is_on_map:
        await ask_for(connection, WorkKind.VOICES, [result.circle])


async def _replace_nodes(connection: PostgresConnection, result: NewResult) -> None:
    circle, changed = result.circle, result.changed
    replaced = [*result.gone, *(each.key for each in changed)]
    for table in _NODE_TABLES:
        await connection.execute(
            f"DELETE FROM {table} WHERE circle_id = $1 AND node_key = ANY($2::bytea[])",
            circle,
            replaced,
        )
    if not changed:
        return
    await _add_nodes(connection, circle, changed)
    await connection.execute(
        "INSERT INTO node_member (circle_id, contribution_id, node_key)"
        " SELECT $1::bytea, * FROM unnest($2::bytea[], $3::bytea[])",
        circle,
        [member for each in changed for member in each.members],
        [each.key for each in changed for _ in each.members],
    )
    await connection.execute(
        "INSERT INTO node_edge (circle_id, node_key, other_key, similarity)"
        " SELECT $1::bytea, * FROM unnest($2::bytea[], $3::bytea[], $4::integer[])",
        circle,
        [each.key for each in changed for _ in each.near],
        [other for each in changed for other, _ in each.near],
        [similarity for each in changed for _, similarity in each.near],
    )


async def _add_nodes(
    connection: PostgresConnection, circle: CircleId, nodes: Sequence[NodeState]
) -> None:
    await connection.execute(
        "INSERT INTO consensus_node (circle_id, node_key, model, label_id, label,"
        f" {_FIGURES}, affirm, dissent, centroid, label_affirm, label_dissent)"
        " SELECT $1::bytea, a, b, c, d, e, f, g, h, i, j, k::halfvec, l, m FROM unnest("
        "$2::bytea[], $3::bytea[], $4::bytea[], $5::text[], $6::integer[],"
        " $7::integer[], $8::integer[], $9::integer[], $10::integer[], $11::integer[],"
        " $12::text[], $13::integer[], $14::integer[])"
        " AS new (a, b, c, d, e, f, g, h, i, j, k, l, m)",
        circle,
        [each.key for each in nodes],
        [each.model for each in nodes],
        [each.label_id for each in nodes],
        [each.label for each in nodes],
        *zip(*(each.figures for each in nodes), strict=True),
        [each.affirm for each in nodes],
        [each.dissent for each in nodes],
        [to_halfvec(each.centroid, CENTROID) for each in nodes],
        [each.label_affirm for each in nodes],
        [each.label_dissent for each in nodes],
    )


async def _note_changes(connection: PostgresConnection, result: NewResult) -> None:
    """Append to the history of each changed node; a removed node has zero authors."""
    circle, now = result.circle, result.computed_at
    await ensure_month(connection, now)
    if result.continued:
        await _continue_history(connection, circle, result.continued)
    rows = [
        (each.key, *each.figures) for each in result.changed if each.key in result.moved
    ]
    rows += [(key, 0, 0, 0, 0) for key in result.gone if key not in result.continued]
    if not rows:
        return
    columns = [*zip(*rows, strict=True)]
    new = (
        "SELECT $1::bytea, $2::timestamptz, * FROM unnest($3::bytea[], $4::integer[],"
        " $5::integer[], $6::integer[], $7::integer[])"
    )
    await connection.execute(
        f"INSERT INTO activity (circle_id, changed_at, node_key, {_FIGURES}) {new}"
        " ON CONFLICT DO NOTHING",
        circle,
        now,
        *columns,
    )
    await connection.execute(
        f"INSERT INTO activity_hourly (circle_id, hour, node_key, {_FIGURES}) {new}"
        " ON CONFLICT (circle_id, node_key, hour) DO UPDATE SET score = excluded.score,"
        " counted_authors = excluded.counted_authors,"
        " contributor_count = excluded.contributor_count,"
        " member_count = excluded.member_count",
        circle,
        now.replace(minute=0, second=0, microsecond=0),
        *columns,
    )


async def _continue_history(
    connection: PostgresConnection, circle: CircleId, continued: Mapping[bytes, bytes]
) -> None:
    """Transfer the histories of removed nodes to their successors.

    If a key was used before, that history ends: nobody could tell the two apart.
    """
    former, present = [*continued], [*continued.values()]
    for table in ("activity", "activity_hourly"):
        await connection.execute(
            f"DELETE FROM {table} WHERE circle_id = $1 AND node_key = ANY($2::bytea[])",
            circle,
            present,
        )
        await connection.execute(
            f"UPDATE {table} SET node_key = present"
            " FROM unnest($2::bytea[], $3::bytea[]) AS continued (former, present)"
            " WHERE circle_id = $1 AND node_key = former",
            circle,
            former,
            present,
        )


async def ensure_month(connection: PostgresConnection, moment: datetime) -> None:
    """Make the partition of the history for a moment; a hypertable needs none.

    The caller has begun a transaction.
    """
    begin = month_of(moment)
    name = f"{OPEN_SCHEMA}.activity_{begin:%Y%m}"
    is_there = await connection.fetchval("SELECT to_regclass($1) IS NOT NULL", name)
    if is_there or not await has_months(connection):
        return
    end = month_of(begin + timedelta(days=32))
    await connection.execute("SELECT pg_advisory_xact_lock($1)", _MONTH_LOCK)
    await connection.execute(
        f"CREATE TABLE IF NOT EXISTS {name}"
        f" PARTITION OF activity FOR VALUES FROM ('{begin}') TO ('{end}')"
    )


async def has_months(connection: PostgresConnection) -> bool:
    """Whether the history has a partition for each month. It is a hypertable if not."""
    return bool(
        await connection.fetchval(
            "SELECT partstrat = 'r' FROM pg_partitioned_table"
            " WHERE partrelid = 'activity'::regclass"
        )
    )


def month_of(moment: datetime) -> datetime:
    """Return when the month of a moment begins, in UTC."""
    in_utc = moment.astimezone(UTC)
    return datetime(in_utc.year, in_utc.month, 1, tzinfo=UTC)


async def read_nodes(
    connection: PostgresConnection, circle: CircleId
) -> dict[bytes, NodeState]:
    """Return the stored nodes of a circle by their keys."""
    async with connection.transaction(isolation="repeatable_read", readonly=True):
        nodes = await connection.fetch(
            "SELECT node_key, model, label_id, label, score, counted_authors,"
            " contributor_count, affirm, dissent, label_affirm, label_dissent,"
            " halfvec_send(centroid) AS centroid"
            " FROM consensus_node WHERE circle_id = $1",
            circle,
        )
        edges = await connection.fetch(
            "SELECT node_key, other_key, similarity FROM node_edge WHERE circle_id = $1"
            " ORDER BY similarity DESC, other_key",
            circle,
        )
        members = await connection.fetch(
            "SELECT node_key, contribution_id FROM node_member WHERE circle_id = $1"
            " ORDER BY contribution_id",
            circle,
        )
    together = defaultdict[bytes, list[bytes]](list)
    for key, member in members:
        together[key].append(member)
    near = defaultdict[bytes, list[tuple[bytes, int]]](list)
    for key, other, similarity in edges:
        near[key].append((other, similarity))
    return {row[0]: _state(row, together[row[0]], near[row[0]]) for row in nodes}


def _state(
    row: Any, members: Sequence[bytes], near: Sequence[tuple[bytes, int]]
) -> NodeState:
    return NodeState(
        key=row["node_key"],
        model=row["model"],
        label_id=row["label_id"],
        label=row["label"],
        score=row["score"],
        counted_authors=row["counted_authors"],
        contributor_count=row["contributor_count"],
        members=tuple(members),
        affirm=row["affirm"],
        dissent=row["dissent"],
        centroid=from_halfvec(row["centroid"], CENTROID),
        near=tuple(near),
        label_affirm=row["label_affirm"],
        label_dissent=row["label_dissent"],
    )
