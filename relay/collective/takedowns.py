"""Stores and counts the operator's takedowns on the collective map."""

from collections import Counter
from collections.abc import Iterable
from typing import Final

import msgspec

from relay.collective.takedown_filter import (
    Takedown,
    TakedownFilter,
    TakedownKind,
    takedown_id,
)
from relay.database.connecting import PostgresConnection

_DECODER: Final = msgspec.json.Decoder(Takedown)


class Takedowns(msgspec.Struct, frozen=True):
    """The public takedown counts, which do not reveal the removed content."""

    texts: int
    nodes: int
    circles: int
    codes: int
    """Revoked map codes."""
    last_ms: int | None
    """When the newest of these decisions was made."""


async def read_takedowns(connection: PostgresConnection) -> Takedowns:
    """Return how many decisions are in force."""
    rows = await connection.fetch(
        "SELECT kind, count(*), sum(circles) AS circles, max(changed_ms) AS last_ms"
        " FROM takedown WHERE is_active GROUP BY kind"
    )
    counts = Counter({row["kind"]: row["count"] for row in rows})
    return Takedowns(
        texts=counts[TakedownKind.TEXT],
        nodes=counts[TakedownKind.NODE],
        circles=sum(row["circles"] for row in rows),
        codes=counts[TakedownKind.CODE],
        last_ms=max((row["last_ms"] for row in rows), default=None),
    )


async def is_taken_down(connection: PostgresConnection, node: bytes) -> bool:
    """Whether the operator has taken down the collective node with this id."""
    return await _is_active(connection, TakedownKind.NODE, node)


async def is_revoked(connection: PostgresConnection, sponsor: bytes) -> bool:
    """Whether the operator has revoked the map code of a sponsor."""
    return await _is_active(connection, TakedownKind.CODE, sponsor)


async def _is_active(
    connection: PostgresConnection, kind: TakedownKind, subject: bytes
) -> bool:
    query = "SELECT is_active FROM takedown WHERE takedown_id = $1"
    return bool(await connection.fetchval(query, takedown_id(kind, subject)))


async def read_decisions(connection: PostgresConnection) -> list[Takedown]:
    """Return all decisions, also undone ones, the oldest first."""
    rows = await connection.fetch(
        "SELECT decision FROM takedown ORDER BY changed_ms, takedown_id"
    )
    return [_DECODER.decode(packed) for (packed,) in rows]


async def store_decisions(
    connection: PostgresConnection, decisions: Iterable[Takedown]
) -> None:
    """Store decisions in the place of those with the same ids."""
    for each in decisions:
        await connection.execute(
            "INSERT INTO takedown (takedown_id, kind, is_active, changed_ms, circles,"
            " decision) VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT (takedown_id)"
            " DO UPDATE SET is_active = $3, changed_ms = $4, circles = $5,"
            " decision = $6",
            each.id,
            each.kind.value,
            each.is_active,
            each.changed_ms,
            each.circles,
            msgspec.json.encode(each),
        )


class KnownTakedowns:
    """One worker's cache of the takedowns."""

    def __init__(self) -> None:
        self._filter = TakedownFilter()

    async def present(self, connection: PostgresConnection) -> TakedownFilter:
        """Return the filter; the decisions are read only after a change."""
        # Each change makes one of the times later, so their sum is an edition.
        edition = await connection.fetchval(
            "SELECT coalesce(sum(changed_ms), 0)::bigint FROM takedown"
        )
        if edition != self._filter.edition:
            decisions = await read_decisions(connection)
            edition = sum(each.changed_ms for each in decisions)
            self._filter = TakedownFilter(decisions, edition)
        return self._filter
