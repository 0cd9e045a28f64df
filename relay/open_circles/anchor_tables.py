"""Stores anchors: members' signed hashes of a circle's result."""

from typing import Final

import msgspec

from consensus.records.anchor import Anchor
from crdt.ids import CircleId
from relay.database.connecting import PostgresConnection

KEPT: Final = 100
"""How many of an author's newest anchors are retained per circle."""
MAX_SHOWN: Final = 1_000


class NewAnchor(msgspec.Struct, frozen=True):
    """A request to keep an anchor that was verified."""

    anchor: Anchor
    signed: bytes


async def add_anchor(connection: PostgresConnection, new: NewAnchor) -> None:
    """Keep an anchor; drop the oldest of its author if there are too many."""
    circle, author = new.anchor.circle, new.anchor.author
    await connection.execute(
        "INSERT INTO anchor (circle_id, author_id, time_ms, signed)"
        " VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING",
        circle,
        author,
        new.anchor.time_ms,
        new.signed,
    )
    await connection.execute(
        "DELETE FROM anchor WHERE circle_id = $1 AND author_id = $2 AND time_ms <="
        " (SELECT time_ms FROM anchor WHERE circle_id = $1 AND author_id = $2"
        " ORDER BY time_ms DESC OFFSET $3 LIMIT 1)",
        circle,
        author,
        KEPT,
    )


async def read_anchors(connection: PostgresConnection, circle: CircleId) -> list[bytes]:
    """Return the signed anchors of a circle, the newest first."""
    rows = await connection.fetch(
        "SELECT signed FROM anchor WHERE circle_id = $1"
        " ORDER BY time_ms DESC, author_id LIMIT $2",
        circle,
        MAX_SHOWN,
    )
    return [row[0] for row in rows]
