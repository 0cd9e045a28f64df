"""Stores when the posts of a circle arrived on this device, and which are unseen.

Both facts stand in the row of the post, and so are deleted with it. Everything here
happens in the caller's transaction.
"""

from collections.abc import Iterable

import apsw

from crdt.circle_records.items import ItemKind
from crdt.circle_records.lww_map import LwwEntry
from crdt.ids import AuthorKey, CircleId
from crdt.store.circles.circle_items import IN_SLOT
from crdt.store.circles.circles import CIRCLE_NUMBER

_POST = int(ItemKind.CONTRIBUTION)


def read_arrivals(
    connection: apsw.Connection, circle: CircleId, least_bytes: int
) -> list[tuple[bytes, int | None, bool]]:
    """Return the id, arrival time and unseen flag of posts, in the order of arrival.

    Records below `least_bytes` are left out. Posts that 0.8.0 stored have no time.
    """
    return [
        (identity, arrived_ms, bool(is_unseen))
        for identity, arrived_ms, is_unseen in connection.execute(
            "SELECT hash, arrived_ms, is_unseen FROM circle_item"
            f" WHERE circle = {CIRCLE_NUMBER} AND kind = ? AND length(content) >= ?"
            " ORDER BY id",
            (circle, _POST, least_bytes),
        )
    ]


def write_arrivals(
    connection: apsw.Connection,
    circle: CircleId,
    posts: Iterable[LwwEntry],
    arrived_ms: int,
    reader: AuthorKey,
) -> None:
    """Store the arrival time of posts; all but the reader's own are unseen."""
    connection.executemany(
        f"UPDATE circle_item SET arrived_ms = ?, is_unseen = ? WHERE {IN_SLOT}",
        [
            (arrived_ms, each.author != reader, circle, _POST, each.author, each.slot)
            for each in posts
        ],
    )


def write_seen(
    connection: apsw.Connection, circle: CircleId, posts: Iterable[LwwEntry]
) -> None:
    """Mark posts as seen."""
    connection.executemany(
        f"UPDATE circle_item SET is_unseen = 0 WHERE {IN_SLOT}",
        [(circle, _POST, each.author, each.slot) for each in posts],
    )
