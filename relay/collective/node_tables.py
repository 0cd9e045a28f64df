"""Stores a cell's collective nodes, with their indexes, history and highlights."""

import math
from collections.abc import Collection, Mapping, Sequence
from typing import Final

import msgspec

from consensus.collective.collective_nodes import WEEK_MS, CollectiveNode
from relay.collective.word_tables import replace_words
from relay.database.connecting import PostgresConnection
from relay.open_circles.record_tables import numbers_of

HIGHLIGHTS: Final = 100
"""How many of its strongest nodes a cell lists, and how many rising ones."""
HOUR_MS: Final = 3_600_000
NODE_COLUMNS: Final = "cell_id, gained, gained_ms, node"
_DECODER: Final = msgspec.msgpack.Decoder(CollectiveNode)


class CellNode(msgspec.Struct, frozen=True):
    """A collective node in its cell."""

    cell: int
    gained: int
    """The increase in counted circles during the week before `gained_ms`."""
    gained_ms: int
    node: CollectiveNode

    def gained_at(self, now_ms: int) -> int:
        """Return the number of circles gained, if the gain was within the last week."""
        return self.gained if now_ms - self.gained_ms <= WEEK_MS else 0

    @property
    def rise(self) -> float:
        """The sort key for rising nodes: circles gained, with a half-life of a week."""
        return math.log2(self.gained) + self.gained_ms / WEEK_MS


class CollectiveMoment(msgspec.Struct, frozen=True):
    """The state of a collective node at the end of an hour in which it changed."""

    hour_ms: int
    resonance: int
    counted: int
    circles: int
    people: int


def cell_node(cell: int, gained: int, gained_ms: int, packed: bytes) -> CellNode:
    """Return the node in a row of `NODE_COLUMNS`."""
    return CellNode(cell, gained, gained_ms, _DECODER.decode(packed))


async def read_cell(connection: PostgresConnection, cell: int) -> list[CellNode]:
    """Return the nodes of a cell, in the order of their ids."""
    rows = await connection.fetch(
        f"SELECT {NODE_COLUMNS} FROM collective_node WHERE cell_id = $1"
        " ORDER BY node_id",
        cell,
    )
    return [cell_node(*row) for row in rows]


async def replace_nodes(
    connection: PostgresConnection,
    cell: int,
    former: Collection[CellNode],
    present: Collection[CellNode],
) -> None:
    """Store the difference between a cell's `former` and `present` nodes."""
    before, after = set(former), set(present)
    if before == after:
        return
    leaving, entering = [each.node.id for each in before - after], after - before
    await connection.execute(
        "DELETE FROM collective_node WHERE cell_id = $1 AND node_id = ANY($2::bytea[])",
        cell,
        leaving,
    )
    await connection.execute(
        "INSERT INTO collective_node (cell_id, node_id, gained, gained_ms, node,"
        " centroid) SELECT $1::integer, a, b, c, d, e::halfvec FROM unnest($2::bytea[],"
        " $3::integer[], $4::bigint[], $5::bytea[], $6::text[]) AS new (a, b, c, d, e)",
        cell,
        [each.node.id for each in entering],
        [each.gained for each in entering],
        [each.gained_ms for each in entering],
        [msgspec.msgpack.encode(each.node) for each in entering],
        [halfvec_text(each.node.vector) for each in entering],
    )
    had, has = ({each.node.id for each in nodes} for nodes in (before, after))
    await _note_places(connection, cell, had - has, has - had)
    await _highlight(connection, cell, present)
    await replace_words(
        connection,
        cell,
        [each.node for each in before - after],
        [each.node for each in entering],
    )


def halfvec_text(vector: bytes) -> str:
    """Return a vector as pgvector reads it."""
    return str([*numbers_of(vector)])


async def _note_places(
    connection: PostgresConnection, cell: int, gone: set[bytes], new: set[bytes]
) -> None:
    if gone:
        await connection.execute(
            "DELETE FROM collective_place WHERE node_id = ANY($1::bytea[])"
            " AND cell_id = $2",
            gone,
            cell,
        )
    if new:
        await connection.execute(
            "INSERT INTO collective_place (node_id, cell_id)"
            " SELECT unnest($1::bytea[]), $2::integer",
            new,
            cell,
        )


async def _highlight(
    connection: PostgresConnection, cell: int, nodes: Collection[CellNode]
) -> None:
    strong = sorted((each.node.strength, each.node.id, False) for each in nodes)
    rising = sorted((each.rise, each.node.id, True) for each in nodes if each.gained)
    await connection.execute("DELETE FROM highlight WHERE cell_id = $1", cell)
    if nodes:
        await connection.execute(
            "INSERT INTO highlight (cell_id, rank, node_id, is_rising) SELECT $1, *"
            " FROM unnest($2::float8[], $3::bytea[], $4::boolean[])",
            cell,
            *zip(*strong[-HIGHLIGHTS:], *rising[-HIGHLIGHTS:], strict=True),
        )


async def read_moments(
    connection: PostgresConnection,
    ids: Sequence[bytes],
    since_ms: int,
    limit: int | None,
) -> Mapping[bytes, list[CollectiveMoment]]:
    """Return each node's hourly history, beginning with its state at `since_ms`."""
    rows = await connection.fetch(
        "SELECT node_id, hour_ms, resonance, counted, circles, people"
        " FROM collective_hourly"
        " WHERE node_id = ANY($1::bytea[]) AND hour_ms >= coalesce((SELECT"
        " max(earlier.hour_ms) FROM collective_hourly AS earlier"
        " WHERE earlier.node_id = ANY($1::bytea[])"
        " AND earlier.node_id = collective_hourly.node_id"
        " AND earlier.hour_ms <= $2), $2) ORDER BY hour_ms LIMIT $3",
        ids,
        since_ms,
        limit,
    )
    found: dict[bytes, list[CollectiveMoment]] = {}
    for node, *figures in rows:
        found.setdefault(node, []).append(CollectiveMoment(*figures))
    return found


async def note_history(
    connection: PostgresConnection,
    cell: int,
    nodes: Sequence[CollectiveNode],
    now_ms: int,
) -> list[CellNode]:
    """Append changed nodes to their hourly histories; return them with the number of
    circles that each gained.
    """
    if not nodes:
        return []
    ids, hour_ms = [each.id for each in nodes], now_ms - now_ms % HOUR_MS
    moments = await read_moments(connection, ids, now_ms - 2 * WEEK_MS, None)
    histories = {n: {m.hour_ms: m.counted for m in moments.get(n, ())} for n in ids}
    await connection.execute(
        "INSERT INTO collective_hourly (node_id, resonance, counted, circles, people,"
        " hour_ms) SELECT *, $6::bigint FROM unnest($1::bytea[], $2::integer[],"
        " $3::integer[], $4::integer[], $5::integer[]) ON CONFLICT (node_id, hour_ms)"
        " DO UPDATE SET resonance = excluded.resonance, counted = excluded.counted,"
        " circles = excluded.circles, people = excluded.people",
        *zip(*sorted(map(_figures, nodes)), strict=True),  # in order: no deadlock
        hour_ms,
    )
    return [
        CellNode(cell, *_gain(histories[each.id] | {hour_ms: each.counted}), each)
        for each in nodes
    ]


def _figures(node: CollectiveNode) -> tuple[bytes, int, int, int, int]:
    return node.id, node.resonance, node.counted, node.circles, node.people


def _gain(history: dict[int, int]) -> tuple[int, int]:
    """From a node's circle counts by time, return the increase in the week up to the
    count's last change, and the time of that change.
    """
    hours = sorted(history)
    present = history[hours[-1]]
    since_ms = hours.pop()
    while hours and history[hours[-1]] == present:
        since_ms = hours.pop()
    before = [history[each] for each in hours if each <= since_ms - WEEK_MS]
    return max(0, present - (before[-1] if before else 0)), since_ms
