"""Numbers the changes of a circle, so that many processes can cache it.

1. A change is stored only on top of the revision for which it was planned. So no
   process owns a circle, and none can write from a stale cache.
2. The transaction that stores a change queues the computation of its circle.
"""

import os
from collections.abc import Sequence
from typing import Final

import msgspec

from consensus.records.contribution import Contribution
from crdt.circle_records.items import ItemKind
from crdt.errors import ConflictError, NotFoundError, RefusedError
from crdt.ids import AuthorKey, CircleId
from relay.database.connecting import PostgresConnection
from relay.database.writer import Refusals
from relay.open_circles import record_tables
from relay.open_circles.record_tables import KeptCircle, NewCircle, NewRecords
from relay.open_circles.work import WorkKind, ask_for

KEPT_CHANGES: Final = 256
"""Changes retained per circle. A process that is further behind reloads the circle."""
STAMP_BYTES: Final = 8
RESULT_CHANNEL: Final = "relay_result"
"""The NOTIFY channel for the ids of circles that have a new result."""


class CircleRevision(msgspec.Struct, frozen=True):
    """Identifies one version of a circle's records."""

    serial: int = 0
    stamp: bytes = b""

    def following(self) -> CircleRevision:
        """Return the next revision, with a new random stamp."""
        return CircleRevision(self.serial + 1, os.urandom(STAMP_BYTES))


class NewChange(msgspec.Struct, frozen=True):
    """A request to store records on top of a revision."""

    records: NewRecords
    before: CircleRevision
    after: CircleRevision
    former_members: Sequence[AuthorKey] = ()
    """Departed members whose posts are deleted; they are uploaded again on a return."""
    former_votes: Sequence[bytes] = ()
    former_decisions: Sequence[bytes] = ()


class LaterRecords(msgspec.Struct, frozen=True):
    """The still current records that were added to a circle after a revision."""

    revision: CircleRevision
    statements: Sequence[bytes] = ()
    contributions: Sequence[Contribution] = ()
    votes: Sequence[bytes] = ()
    former_members: frozenset[AuthorKey] = frozenset()
    moderation: Sequence[bytes] = ()


async def begin_circle(connection: PostgresConnection, new: NewCircle) -> None:
    """Register a circle, and queue the computation of its first result."""
    await record_tables.add_circle(connection, new)
    await ask_for(connection, WorkKind.CIRCLE, [new.circle])


async def store_changes(
    connection: PostgresConnection, changes: Sequence[NewChange]
) -> Refusals:
    """Store changes; refuse by `ConflictError` those whose revision is not the last."""
    refusals: dict[int, RefusedError] = {}
    changed = []
    # In one order, so that two processes cannot deadlock.
    for place, each in sorted(enumerate(changes), key=lambda x: x[1].records.circle):
        if await _append(connection, each):
            await _store(connection, each)
            changed.append(each.records.circle)
        else:
            refusals[place] = ConflictError("The circle has changed meanwhile.")
    await ask_for(connection, WorkKind.CIRCLE, changed)
    return refusals


async def _append(connection: PostgresConnection, change: NewChange) -> bool:
    """Log a change if it is based on the circle's last revision; return whether
    it is.
    """
    records, after = change.records, change.after
    is_new = await connection.fetchval(
        "INSERT INTO circle_change (circle_id, serial, stamp, kind, entered,"
        " former_members) VALUES ($1, $2, $3, $4, $5, $6)"
        " ON CONFLICT DO NOTHING RETURNING true",
        records.circle,
        after.serial,
        after.stamp,
        records.kind,
        [identity for identity, _ in records.new],
        change.former_members,
    )
    # The primary key alone does not ensure this: old serials are deleted.
    follows = await _last_two(connection, records.circle) == [after, change.before]
    needless = after.serial - KEPT_CHANGES if follows else after.serial if is_new else 0
    if needless > 0:
        await connection.execute(
            "DELETE FROM circle_change WHERE circle_id = $1 AND serial = $2",
            records.circle,
            needless,
        )
    return follows


async def _store(connection: PostgresConnection, change: NewChange) -> None:
    circle = change.records.circle
    await record_tables.store_records(connection, change.records)
    for author in change.former_members:
        await record_tables.forget_author(connection, (circle, author))
    for kind, gone in (
        (ItemKind.VOTE, change.former_votes),
        (ItemKind.MODERATION, change.former_decisions),
    ):
        if gone:
            await record_tables.store_records(
                connection, NewRecords(circle, kind, (), gone)
            )


async def _last_two(
    connection: PostgresConnection, circle: CircleId
) -> list[CircleRevision]:
    rows = await connection.fetch(
        "SELECT serial, stamp FROM circle_change WHERE circle_id = $1"
        " ORDER BY serial DESC LIMIT 2",
        circle,
    )
    found = [CircleRevision(*row) for row in rows]
    return [*found, CircleRevision(), CircleRevision()][:2]


async def last_revision(
    connection: PostgresConnection, circle: CircleId
) -> CircleRevision:
    """Return the present revision of a circle."""
    return (await _last_two(connection, circle))[0]


async def read_whole(
    connection: PostgresConnection, circle: CircleId
) -> tuple[KeptCircle, CircleRevision]:
    """Return a circle without its contributions. Raises `NotFoundError`."""
    async with connection.transaction(isolation="repeatable_read", readonly=True):
        stored = await record_tables.read_circle(connection, circle)
        if stored is None:
            raise NotFoundError("This relay does not keep that circle.")
        return stored, await last_revision(connection, circle)


async def read_later(
    connection: PostgresConnection, circle: CircleId, known: CircleRevision
) -> LaterRecords | None:
    """Return the records added after revision `known`; None if it is not retained."""
    if await last_revision(connection, circle) == known:
        return LaterRecords(known)
    async with connection.transaction(isolation="repeatable_read", readonly=True):
        rows = await connection.fetch(
            "SELECT serial, stamp, kind, entered, former_members FROM circle_change"
            " WHERE circle_id = $1 AND serial >= $2 ORDER BY serial",
            circle,
            known.serial,
        )
        if not rows or CircleRevision(*rows[0][:2]) != known:
            return None
        entered: dict[int, list[bytes]] = {kind: [] for kind in ItemKind}
        for row in rows[1:]:
            entered[row["kind"]] += row["entered"]
        statements, votes = entered[ItemKind.STATEMENT], entered[ItemKind.VOTE]
        return LaterRecords(
            CircleRevision(*rows[-1][:2]),
            await _encoded(connection, "circle_statement", "hash", circle, statements),
            await record_tables.read_contributions(
                connection, circle, entered[ItemKind.CONTRIBUTION]
            ),
            await _encoded(connection, "circle_vote", "vote_id", circle, votes),
            frozenset(each for row in rows[1:] for each in row["former_members"]),
            await _encoded(
                connection,
                "circle_moderation",
                "record_id",
                circle,
                entered[ItemKind.MODERATION],
            ),
        )


async def _encoded(
    connection: PostgresConnection,
    table: str,
    column: str,
    circle: CircleId,
    identities: Sequence[bytes],
) -> list[bytes]:
    if not identities:
        return []
    rows = await connection.fetch(
        f"SELECT encoded FROM {table}"
        f" WHERE circle_id = $1 AND {column} = ANY($2::bytea[])",
        circle,
        identities,
    )
    return [row[0] for row in rows]
