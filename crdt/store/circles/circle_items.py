"""Stores the records of circles, and the ids of records in quarantine.

Rule: everything here happens in the caller's transaction. Only records that won in the
last-writer-wins map in memory are written, so a row is always the newest record of its
author and slot.
"""

from collections.abc import Collection, Iterable
from typing import Final

import apsw

from crdt.circle_records.items import (
    DEPENDENT_KINDS,
    KIND_RULES,
    Item,
    ItemKind,
    ItemName,
)
from crdt.circle_records.lww_map import LwwEntry, StoredItem
from crdt.ids import AuthorKey, CircleId
from crdt.store.circles.circles import CIRCLE_NUMBER
from crdt.store.circles.remains import note_remains

_SEQUENCE_BYTES: Final = 8
IN_SLOT: Final = f"circle = {CIRCLE_NUMBER} AND kind = ? AND author = ? AND slot = ?"
_NO_TEXTS: Final = tuple(int(each) for each in ItemKind if not KIND_RULES[each].is_text)


def read_items(
    connection: apsw.Connection, circle: CircleId, kind: ItemKind
) -> list[StoredItem]:
    """Return the records of a kind, also those of former members."""
    return [
        StoredItem(kind, _placed(author, slot, sequence, epoch, identity), content)
        for author, slot, sequence, epoch, identity, content in connection.execute(
            "SELECT author, slot, sequence, epoch, hash, content FROM circle_item"
            f" WHERE circle = {CIRCLE_NUMBER} AND kind = ?",
            (circle, int(kind)),
        )
    ]


def read_lww_entries(
    connection: apsw.Connection, circle: CircleId, kind: ItemKind
) -> list[LwwEntry]:
    """Return the entries of the records of a kind, without their content.

    Those of former members are included.
    """
    return [
        _placed(author, slot, sequence, epoch, identity)
        for author, slot, sequence, epoch, identity in connection.execute(
            "SELECT author, slot, sequence, epoch, hash FROM circle_item"
            f" WHERE circle = {CIRCLE_NUMBER} AND kind = ?",
            (circle, int(kind)),
        )
    ]


def read_content_parts(
    connection: apsw.Connection, circle: CircleId, kind: ItemKind, part: slice
) -> list[tuple[LwwEntry, bytes]]:
    """Return the entries of the records of a kind, each with a part of its content."""
    return [
        (_placed(author, slot, sequence, epoch, identity), found)
        for author, slot, sequence, epoch, identity, found in connection.execute(
            "SELECT author, slot, sequence, epoch, hash, substr(content, ?, ?)"
            f" FROM circle_item WHERE circle = {CIRCLE_NUMBER} AND kind = ?",
            (part.start + 1, part.stop - part.start, circle, int(kind)),
        )
    ]


def read_contents_in(
    connection: apsw.Connection,
    circle: CircleId,
    kind: ItemKind,
    author: AuthorKey,
    slots: Iterable[bytes],
) -> dict[bytes, bytes]:
    """Return the records in these slots of an author, by slot."""
    return {
        slot: content
        for slot in slots
        for (content,) in connection.execute(
            f"SELECT content FROM circle_item WHERE {IN_SLOT}",
            (circle, int(kind), author, slot),
        )
    }


def count_large_items(
    connection: apsw.Connection, circle: CircleId, kind: ItemKind, least_bytes: int
) -> dict[AuthorKey, int]:
    """Return how many records of at least `least_bytes` each author has."""
    return {
        AuthorKey(author): count
        for author, count in connection.execute(
            "SELECT author, count(*) FROM circle_item"
            f" WHERE circle = {CIRCLE_NUMBER} AND kind = ? AND length(content) >= ?"
            " GROUP BY author",
            (circle, int(kind), least_bytes),
        )
    }


def read_items_of(
    connection: apsw.Connection, circle: CircleId, authors: Iterable[AuthorKey]
) -> list[StoredItem]:
    """Return all records of some authors, except the kinds that are texts."""
    return [
        StoredItem(
            ItemKind(kind), _placed(author, slot, sequence, epoch, identity), content
        )
        for author in authors
        for kind, slot, sequence, epoch, identity, content in connection.execute(
            "SELECT kind, slot, sequence, epoch, hash, content FROM circle_item"
            f" WHERE circle = {CIRCLE_NUMBER} AND kind IN {_NO_TEXTS} AND author = ?",
            (circle, author),
        )
    ]


def read_items_at(
    connection: apsw.Connection,
    circle: CircleId,
    kind: ItemKind,
    entries: Iterable[LwwEntry],
) -> list[Item]:
    """Return the records of these entries in this order, without replaced ones."""
    found: list[Item] = []
    for placed in entries:
        row = connection.execute(
            f"SELECT hash, content FROM circle_item WHERE {IN_SLOT}",
            (circle, int(kind), placed.author, placed.slot),
        ).fetchone()
        if row is not None and row[0] == placed.name.id:
            found.append(Item(kind, placed.name, row[1]))
    return found


def write_items(
    connection: apsw.Connection,
    circle: CircleId,
    items: Iterable[StoredItem],
) -> None:
    """Store records; each replaces the one in its slot."""
    connection.executemany(
        "INSERT OR REPLACE INTO circle_item"
        " (circle, kind, author, slot, sequence, epoch, hash, content)"
        f" VALUES ({CIRCLE_NUMBER}, ?, ?, ?, ?, ?, ?, ?)",
        [
            (
                circle,
                int(each.kind),
                each.entry.author,
                each.entry.slot,
                each.entry.sequence.to_bytes(_SEQUENCE_BYTES),
                each.entry.name.epoch,
                each.entry.name.id,
                each.content,
            )
            for each in items
        ],
    )


def delete_items(
    connection: apsw.Connection,
    circle: CircleId,
    kind: ItemKind,
    entries: Collection[LwwEntry],
) -> None:
    """Delete the records of these entries; records that replaced them stay.

    A contribution's excerpt is deleted with it, and so is an excerpt's whole note.
    """
    delete_texts(connection, circle, DEPENDENT_KINDS[kind], entries)
    if KIND_RULES[kind].is_text and entries:
        note_remains(connection)
    connection.executemany(
        f"DELETE FROM circle_item WHERE {IN_SLOT} AND hash = ?",
        [(circle, int(kind), each.author, each.slot, each.name.id) for each in entries],
    )


def delete_texts(
    connection: apsw.Connection,
    circle: CircleId,
    kinds: Iterable[ItemKind],
    entries: Collection[LwwEntry],
) -> None:
    """Delete the excerpts or whole notes in the slots of these entries."""
    before = connection.total_changes()
    connection.executemany(
        f"DELETE FROM circle_item WHERE {IN_SLOT}",
        [
            (circle, int(kind), each.author, each.slot)
            for kind in kinds
            for each in entries
        ],
    )
    if connection.total_changes() != before:
        note_remains(connection)


def read_quarantine(
    connection: apsw.Connection, circle: CircleId
) -> dict[bytes, AuthorKey]:
    """Return the author of each record in quarantine, by its id, oldest first."""
    return {
        hash_: AuthorKey(author)
        for hash_, author in connection.execute(
            "SELECT hash, author FROM circle_quarantine"
            f" WHERE circle = {CIRCLE_NUMBER} ORDER BY found_ms, hash",
            (circle,),
        )
    }


def write_quarantine(
    connection: apsw.Connection,
    circle: CircleId,
    quarantined: Iterable[tuple[bytes, AuthorKey]],
    now_ms: int,
    most: int,
) -> None:
    """Put records in quarantine, and keep only the `most` newest of the circle."""
    connection.executemany(
        "INSERT OR IGNORE INTO circle_quarantine (circle, hash, author, found_ms)"
        f" VALUES ({CIRCLE_NUMBER}, ?, ?, ?)",
        [(circle, hash_, author, now_ms) for hash_, author in quarantined],
    )
    connection.execute(
        f"DELETE FROM circle_quarantine WHERE circle = {CIRCLE_NUMBER} AND hash IN ("
        f" SELECT hash FROM circle_quarantine WHERE circle = {CIRCLE_NUMBER}"
        " ORDER BY found_ms DESC, hash DESC LIMIT -1 OFFSET ?)",
        (circle, circle, most),
    )


def _placed(
    author: bytes, slot: bytes, sequence: bytes, epoch: int, identity: bytes
) -> LwwEntry:
    name = ItemName(epoch, identity)
    return LwwEntry(AuthorKey(author), slot, int.from_bytes(sequence), name)
