"""Stores and reads boxes, the mailboxes of circles.

Specification: docs/protocol/circle-box.md. Items can be decrypted only with the
circle's keys; `items_since` is for a relay that a circle allows to read.
"""

from collections.abc import Sequence
from typing import Final

import asyncpg
import msgspec

from crdt.circle_records.box_keys import NAME_BYTES, SealedItem, is_lasting, xor_of
from crdt.errors import NotFoundError
from relay.database.connecting import PostgresConnection
from relay.database.reader import DatabaseReader
from relay.database.stored_space import QuotaError
from relay.database.writer import DatabaseWriter, one_by_one
from transport.relay.allowances import BoxPlace
from transport.relay.box_frames import MAX_ITEMS_BYTES, MAX_NAMES

MAX_BOXES: Final = 256
"""Boxes per allowance: one for each epoch of a circle, and one for each ticket. The
allowance's owner may open the same number again.
"""
SHARED_PART: Final = 2
"""Unreserved boxes together may use the quota divided by this number."""
KEPT_DAYS: Final = 180
"""A box that nobody has visited for this time is deleted."""
ATTACHMENT_DAYS: Final = 30
"""Attachments are deleted after this time, also if a device still lacks them."""
ITEM_OVERHEAD_BYTES: Final = 100
"""The database's overhead per item, which counts against the quota."""
_EXPIRED_AT_ONCE: Final = 100


class BoxOpening(msgspec.Struct, frozen=True):
    """A request to create a box, or to record its use."""

    place: BoxPlace
    day: int
    """Today, in days since 1970-01-01."""
    is_own: bool
    """Whether the request comes from a device of the allowance's owner."""


class NewBoxItems(msgspec.Struct, frozen=True):
    """A request to store items."""

    place: BoxPlace
    items: Sequence[SealedItem]
    quota_bytes: int
    """The limit for all boxes of the allowance together."""
    is_own: bool


class BoxReservation(msgspec.Struct, frozen=True):
    """A request to let a box use its full quota, and to empty its `former` boxes."""

    place: BoxPlace
    former: Sequence[bytes]


class GoneBoxItems(msgspec.Struct, frozen=True):
    """A request to delete items."""

    place: BoxPlace
    names: Sequence[bytes]


class BoxListing(msgspec.Struct, frozen=True):
    """A page of a box's item names, in order of arrival."""

    digest: bytes
    """The digest of the names of all items in the box."""
    last: int
    """The arrival number of the last listed item."""
    names: Sequence[bytes]


class ArrivedItem(msgspec.Struct, frozen=True):
    """An item of a box, and its sequence number in order of arrival."""

    arrival: int
    item: SealedItem


class BoxStore:
    """The boxes in the database of a relay. Everything is durable on return.

    Each method raises a `StoreError` if the database cannot be used.
    """

    def __init__(self, writer: DatabaseWriter, reader: DatabaseReader) -> None:
        self._writer = writer
        self._reader = reader

    async def open(self, place: BoxPlace, day: int, *, is_own: bool) -> None:
        """Create a box, or record that it was used on `day`.

        `is_own` is true for a device of the allowance's owner. Raises `QuotaError` if
        the allowance has too many boxes.
        """
        await self._writer.write(_OPEN, BoxOpening(place, day, is_own))

    async def store(
        self,
        place: BoxPlace,
        items: Sequence[SealedItem],
        quota_bytes: int,
        *,
        is_own: bool,
    ) -> None:
        """Store the items whose names are not yet in the box.

        Raises `QuotaError` if there is no room, `NotFoundError` if there is no box.
        """
        size = sum(len(each.sealed) for each in items)
        new = NewBoxItems(place, items, quota_bytes, is_own)
        await self._writer.write(_STORE, new, size)

    async def reserve(self, place: BoxPlace, former: Sequence[bytes]) -> None:
        """Let a box use the full quota; empty its reserved `former` boxes."""
        await self._writer.write(_RESERVE, BoxReservation(place, former))

    async def is_reserved(self, place: BoxPlace) -> bool:
        """Whether a box exists and has reserved capacity."""
        return await self._reader.read(_is_reserved, place)

    async def drop_old(self, place: BoxPlace) -> None:
        """Delete the items of a box that came more than `ATTACHMENT_DAYS` ago."""
        await self._writer.write(_DROP_OLD, place)

    async def remove(self, place: BoxPlace, names: Sequence[bytes]) -> None:
        """Delete the named items, except permanent ones."""
        await self._writer.write(_REMOVE, GoneBoxItems(place, names))

    async def list(self, place: BoxPlace, after: int) -> BoxListing:
        """Return the names that follow number `after`, as many as fit into a frame.

        Raises `NotFoundError` if there is no box.
        """
        return await self._reader.read(list_items, place, after, MAX_NAMES)

    async def fetch(
        self, place: BoxPlace, names: Sequence[bytes]
    ) -> Sequence[SealedItem]:
        """Return items, as many as fit into a frame; at least one if there is any."""
        return await self._reader.read(fetch_items, place, names, MAX_ITEMS_BYTES)

    async def since(
        self, place: BoxPlace, after: int, max_bytes: int = MAX_ITEMS_BYTES
    ) -> Sequence[ArrivedItem]:
        """Return the items that follow number `after`, in order of arrival."""
        return await self._reader.read(items_since, place, after, max_bytes)


async def open_box(connection: PostgresConnection, opening: BoxOpening) -> None:
    """Create a box, or record the day of its last use."""
    place, day = opening.place, opening.day
    known = await connection.fetchval(
        "UPDATE box SET visited_day = $3 WHERE space_id = $1 AND box_id = $2"
        " RETURNING true",
        place.account,
        place.box,
        day,
    )
    if known:
        return
    count = await connection.fetchval(
        "SELECT count(*) FROM box WHERE space_id = $1 AND visited_day >= $2",
        place.account,
        day - KEPT_DAYS,
    )
    if count >= (2 * MAX_BOXES if opening.is_own else MAX_BOXES):
        raise _full()
    await _delete_expired(connection, day - KEPT_DAYS)
    await connection.execute(
        "INSERT INTO box (space_id, box_id, visited_day, digest)"
        " VALUES ($1, $2, $3, $4)",
        place.account,
        place.box,
        day,
        bytes(NAME_BYTES),
    )


async def _delete_expired(connection: PostgresConnection, before_day: int) -> None:
    """Delete some boxes that nobody has visited since a day."""
    expired = await connection.fetch(
        "SELECT space_id, box_id FROM box WHERE visited_day < $1 LIMIT $2",
        before_day,
        _EXPIRED_AT_ONCE,
    )
    for account, box in expired:
        for table in ("box_item", "box"):
            await connection.execute(
                f"DELETE FROM {table} WHERE space_id = $1 AND box_id = $2", account, box
            )


async def store_items(connection: PostgresConnection, new: NewBoxItems) -> None:
    """Store and number the items whose names are not yet in the box."""
    place = new.place
    brought = {each.name: each.sealed for each in new.items}
    stored = await connection.fetch(
        "SELECT name FROM box_item"
        " WHERE space_id = $1 AND box_id = $2 AND name = ANY($3::bytea[])",
        place.account,
        place.box,
        list(brought),
    )
    for row in stored:
        del brought[row[0]]
    if not brought:
        return
    size = sum(map(len, brought.values())) + len(brought) * ITEM_OVERHEAD_BYTES
    if size > await _free_bytes(connection, new):
        raise _full()
    last = await _update_totals(connection, place, list(brought), len(brought), size)
    await connection.execute(
        "INSERT INTO box_item (space_id, box_id, name, arrival, sealed)"
        " SELECT $1, $2, * FROM unnest($3::bytea[], $4::bigint[], $5::bytea[])",
        place.account,
        place.box,
        list(brought),
        list(range(last - len(brought) + 1, last + 1)),
        list(brought.values()),
    )


async def _free_bytes(connection: PostgresConnection, new: NewBoxItems) -> int:
    """Return how many more bytes a box may store.

    All current and former members know the allowance and can create boxes with it.
    Their boxes must leave capacity for the box that the owner's devices reserved.
    """
    boxes = await connection.fetch(
        "SELECT box_id, stored_bytes, is_reserved FROM box WHERE space_id = $1",
        new.place.account,
    )
    used: int = sum(size for _, size, _ in boxes)
    room = new.quota_bytes - used
    if new.is_own or any(box == new.place.box and own for box, _, own in boxes):
        return room
    shared: int = sum(size for _, size, is_reserved in boxes if not is_reserved)
    return min(room, new.quota_bytes // SHARED_PART - shared)


async def reserve_room(
    connection: PostgresConnection, reservation: BoxReservation
) -> None:
    """Let a box use the full quota, and empty its reserved predecessors."""
    place = reservation.place
    await connection.execute(
        "UPDATE box SET is_reserved = true"
        " WHERE space_id = $1 AND box_id = $2 AND NOT is_reserved",
        place.account,
        place.box,
    )
    emptied = await connection.fetch(
        "UPDATE box SET is_reserved = false, stored_bytes = 0, digest = $3"
        " WHERE space_id = $1 AND box_id = ANY($2::bytea[]) AND is_reserved"
        " RETURNING box_id",
        place.account,
        [each for each in reservation.former if each != place.box],
        bytes(NAME_BYTES),
    )
    if emptied:
        await connection.execute(
            "DELETE FROM box_item WHERE space_id = $1 AND box_id = ANY($2::bytea[])",
            place.account,
            [row[0] for row in emptied],
        )


async def _is_reserved(connection: PostgresConnection, place: BoxPlace) -> bool:
    query = "SELECT is_reserved FROM box WHERE space_id = $1 AND box_id = $2"
    return bool(await connection.fetchval(query, place.account, place.box))


async def remove_items(connection: PostgresConnection, gone: GoneBoxItems) -> None:
    """Delete the named items, except permanent ones."""
    place = gone.place
    deleted = await connection.fetch(
        "DELETE FROM box_item"
        " WHERE space_id = $1 AND box_id = $2 AND name = ANY($3::bytea[])"
        " RETURNING name, octet_length(sealed)",
        place.account,
        place.box,
        [each for each in gone.names if not is_lasting(each)],
    )
    await _note_deleted(connection, place, deleted)


async def drop_old_items(connection: PostgresConnection, place: BoxPlace) -> None:
    """Delete the items that came more than `ATTACHMENT_DAYS` ago."""
    deleted = await connection.fetch(
        "DELETE FROM box_item"
        " WHERE space_id = $1 AND box_id = $2"
        " AND arrived_on < current_date - $3::integer"
        " RETURNING name, octet_length(sealed)",
        place.account,
        place.box,
        ATTACHMENT_DAYS,
    )
    await _note_deleted(connection, place, deleted)


async def _note_deleted(
    connection: PostgresConnection, place: BoxPlace, deleted: Sequence[asyncpg.Record]
) -> None:
    """Update a box's digest and size for deleted rows of (name, size)."""
    if deleted:
        size = sum(row[1] + ITEM_OVERHEAD_BYTES for row in deleted)
        await _update_totals(connection, place, [row[0] for row in deleted], 0, -size)


async def _update_totals(
    connection: PostgresConnection,
    place: BoxPlace,
    names: Sequence[bytes],
    arrived: int,
    size: int,
) -> int:
    """XOR `names` into a box's checksum, and add `arrived` items and `size` bytes to
    its counters; return its last arrival number.
    """
    digest = await connection.fetchval(
        "SELECT digest FROM box WHERE space_id = $1 AND box_id = $2",
        place.account,
        place.box,
    )
    if digest is None:
        raise _unknown()
    last: int = await connection.fetchval(
        "UPDATE box SET digest = $3, last_arrival = last_arrival + $4,"
        " stored_bytes = stored_bytes + $5 WHERE space_id = $1 AND box_id = $2"
        " RETURNING last_arrival",
        place.account,
        place.box,
        xor_of([digest, *names]),
        arrived,
        size,
    )
    return last


async def list_items(
    connection: PostgresConnection, place: BoxPlace, after: int, limit: int
) -> BoxListing:
    """Return the names that follow number `after`, at most `limit`."""
    async with connection.transaction(isolation="repeatable_read", readonly=True):
        digest = await connection.fetchval(
            "SELECT digest FROM box WHERE space_id = $1 AND box_id = $2",
            place.account,
            place.box,
        )
        rows = await connection.fetch(
            "SELECT arrival, name FROM box_item"
            " WHERE space_id = $1 AND box_id = $2 AND arrival > $3"
            " ORDER BY arrival LIMIT $4",
            place.account,
            place.box,
            after,
            limit,
        )
    if digest is None:
        raise _unknown()
    last = rows[-1][0] if rows else after
    return BoxListing(digest, last, [row[1] for row in rows])


async def fetch_items(
    connection: PostgresConnection,
    place: BoxPlace,
    names: Sequence[bytes],
    max_bytes: int,
) -> list[SealedItem]:
    """Return the items with these names that fit, at least one if there is any."""
    rows = await connection.fetch(
        "SELECT name, sealed FROM ("
        " SELECT name, sealed, arrival, row_number() OVER following AS place,"
        " sum(octet_length(sealed)) OVER following AS size FROM box_item"
        " WHERE space_id = $1 AND box_id = $2 AND name = ANY($3::bytea[])"
        " WINDOW following AS (ORDER BY arrival)) AS page"
        " WHERE size <= $4 OR place = 1 ORDER BY arrival",
        place.account,
        place.box,
        names,
        max_bytes,
    )
    return [SealedItem(name, sealed) for name, sealed in rows]


async def items_since(
    connection: PostgresConnection, place: BoxPlace, after: int, max_bytes: int
) -> list[ArrivedItem]:
    """Return the items of a box that follow number `after`, in order of arrival.

    Returns at least one if there is any, and no more than fit into `max_bytes`. To go
    on, ask again with the number of the last one. Numbers begin with 1.
    """
    rows = await connection.fetch(
        "SELECT arrival, name, sealed FROM ("
        " SELECT arrival, name, sealed, row_number() OVER following AS place,"
        " sum(octet_length(sealed)) OVER following AS size FROM box_item"
        " WHERE space_id = $1 AND box_id = $2 AND arrival > $3"
        " WINDOW following AS (ORDER BY arrival) LIMIT $5) AS page"
        " WHERE size <= $4 OR place = 1 ORDER BY arrival",
        place.account,
        place.box,
        after,
        max_bytes,
        MAX_NAMES,
    )
    return [
        ArrivedItem(arrival, SealedItem(name, sealed)) for arrival, name, sealed in rows
    ]


def _full() -> QuotaError:
    return QuotaError(
        "The room that a circle has on the relay is used up. This was not stored there;"
        " the members' devices keep it. Ask the relay's operator for more room."
    )


def _unknown() -> NotFoundError:
    return NotFoundError("The relay does not keep this box, or no longer.")


_OPEN: Final = one_by_one(open_box)
_STORE: Final = one_by_one(store_items)
_REMOVE: Final = one_by_one(remove_items)
_RESERVE: Final = one_by_one(reserve_room)
_DROP_OLD: Final = one_by_one(drop_old_items)
