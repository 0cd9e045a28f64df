"""Stores when posts and replies arrived on this device, and which are unseen.

These facts stand in the row of the record, and so are deleted with it. Everything here
happens in the caller's transaction.
"""

from collections.abc import Mapping
from typing import Final

import apsw
import msgspec

from crdt.circle_records.items import ItemKind
from crdt.circle_records.lww_map import LwwEntry
from crdt.ids import CircleId
from crdt.store.circles.circle_items import IN_SLOT
from crdt.store.circles.circles import CIRCLE_NUMBER

_ID_BYTES: Final = 32
_COLUMNS: Final = (
    "arrived_ms, is_unseen, is_updated, excerpt_hash, whole_hash, former_ids"
)


class RecordArrival(msgspec.Struct, frozen=True):
    """The local state of a post or a reply."""

    time_ms: int | None = None
    """When it or its last update arrived; None if that was not recorded."""
    is_unseen: bool = False
    is_updated: bool = False
    """Whether this device has had the post with another title or text."""
    excerpt_hash: bytes | None = None
    """A hash of the words of the post's last excerpt."""
    whole_hash: bytes | None = None
    former_ids: tuple[bytes, ...] = ()
    """The ids that the post had with earlier titles, the latest first."""


def read_arrivals(
    connection: apsw.Connection, circle: CircleId, kind: ItemKind, least_bytes: int = 0
) -> dict[bytes, RecordArrival]:
    """Return the state of each record of at least `least_bytes` by its id, in the order
    of arrival.
    """
    return {
        id_: RecordArrival(
            ms, bool(unseen), bool(updated), excerpt, whole, _ids(former or b"")
        )
        for id_, ms, unseen, updated, excerpt, whole, former in connection.execute(
            f"SELECT hash, {_COLUMNS} FROM circle_item"
            f" WHERE circle = {CIRCLE_NUMBER} AND kind = ? AND length(content) >= ?"
            " ORDER BY arrived_ms, id",
            (circle, int(kind), least_bytes),
        )
    }


def write_arrivals(
    connection: apsw.Connection,
    circle: CircleId,
    kind: ItemKind,
    arrivals: Mapping[LwwEntry, RecordArrival],
) -> None:
    """Store the local state of stored records."""
    connection.executemany(
        f"UPDATE circle_item SET ({_COLUMNS}) = (?, ?, ?, ?, ?, ?) WHERE {IN_SLOT}",
        [
            (
                *(each.time_ms, each.is_unseen, each.is_updated),
                *(each.excerpt_hash, each.whole_hash, b"".join(each.former_ids)),
                *(circle, int(kind), place.author, place.slot),
            )
            for place, each in arrivals.items()
        ],
    )


def _ids(joined: bytes) -> tuple[bytes, ...]:
    return tuple(joined[at : at + _ID_BYTES] for at in range(0, len(joined), _ID_BYTES))
