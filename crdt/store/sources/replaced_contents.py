"""Stores what files of notes held before the daemon wrote over them.

An editor may still have such a text, so it can be the base of a save. The history of
a node cannot stand in: it has neither the bytes of files nor each text that was typed.

They are rows of `agreed_content` whose `digest` is followed by the time of replacement.
So they are deleted with their agreement or folder.
"""

from collections.abc import Iterable
from itertools import groupby
from operator import itemgetter
from typing import Final

import apsw

from crdt.ids import NodeKey
from crdt.store.base_texts import compress, decompress
from crdt.store.sources.notes_folders import (
    DIGEST_BYTES,
    NOTE_ID,
    BaselineEntry,
    content_digest,
)

_MOST_BYTES: Final = 8 * 1024 * 1024
"""If the compressed contents of one note take more, every second one is dropped."""
_CHECKS: Final = 32
"""Average number of size checks before a note's contents reach `_MOST_BYTES`."""
_LAST_KEPT: Final = 4
_IS_REPLACED: Final = f"length(digest) > {DIGEST_BYTES}"
_TIME: Final = f"substr(digest, {DIGEST_BYTES + 1})"
_OF_NOTE: Final = f"FROM agreed_content WHERE note = {NOTE_ID} AND {_IS_REPLACED}"


def keep_replaced(
    connection: apsw.Connection, folder: int, note: BaselineEntry, now_ms: int
) -> None:
    """Save a note's last synced content as replaced, in the caller's transaction."""
    place = folder, note.node
    added = connection.execute(
        "INSERT OR IGNORE INTO agreed_content (note, digest, content)"
        " SELECT note, ?, content FROM agreed_content"
        f" WHERE note = {NOTE_ID} AND digest = ? RETURNING length(content)",
        (note.digest + _time(now_ms), *place, note.digest),
    ).get
    # Adding up reads all of them, so the digest picks a sample of the saves.
    if int.from_bytes(note.digest) % (_MOST_BYTES // _CHECKS) >= (added or 0):
        return
    size = connection.execute(f"SELECT total(length(content)) {_OF_NOTE}", place).get
    if size > _MOST_BYTES:
        rows = connection.execute(f"SELECT rowid {_OF_NOTE} ORDER BY rowid", place)
        delete_replaced(connection, [row for (row,) in rows][1:-2:2])


def add_replaced(
    connection: apsw.Connection,
    folder: int,
    node: NodeKey,
    content: bytes,
    time_ms: int,
) -> None:
    """Save a content that a note's file had until a time, if the note has an entry."""
    connection.execute(
        "INSERT OR IGNORE INTO agreed_content (note, digest, content)"
        " SELECT id, ?, ? FROM agreed_note WHERE folder = ? AND node = ?",
        (
            content_digest(content) + _time(time_ms),
            compress(connection, 0, content),
            folder,
            node,
        ),
    )


def read_replaced(
    connection: apsw.Connection, folder: int, node: NodeKey, after_ms: int
) -> list[bytes]:
    """Return the contents of a note that were replaced after a time, oldest first."""
    rows = connection.execute(
        f"SELECT content {_OF_NOTE} AND {_TIME} > ? ORDER BY rowid",
        (folder, node, _time(after_ms)),
    )
    return [decompress(connection, content) for (content,) in rows]


def replaced_with_times(
    connection: apsw.Connection, folder: int, node: NodeKey
) -> list[tuple[bytes, int]]:
    """Return a note's replaced contents with the times of replacement, oldest first."""
    rows = connection.execute(
        f"SELECT content, {_TIME} {_OF_NOTE} ORDER BY rowid", (folder, node)
    )
    return [(decompress(connection, e), int.from_bytes(time)) for e, time in rows]


def last_replaced_ms(
    connection: apsw.Connection, folder: int, node: NodeKey
) -> int | None:
    """Return when the last kept content of a note was replaced, None without any."""
    last = connection.execute(f"SELECT max({_TIME}) {_OF_NOTE}", (folder, node)).get
    return None if last is None else int.from_bytes(last)


def forget_replaced(
    connection: apsw.Connection, folder: int, nodes: Iterable[NodeKey]
) -> None:
    """Delete the replaced contents of some notes, in the caller's transaction."""
    connection.executemany(f"DELETE {_OF_NOTE}", [(folder, each) for each in nodes])


def expired_replaced(
    connection: apsw.Connection,
    folder: int,
    until_ms: int,
    likely_until_ms: int,
    lasting_ms: int,
) -> list[int]:
    """Return the rows of the contents that were replaced until a time.

    That time is `likely_until_ms` for those that an editor is likely to have: a note's
    first one, its last few, and each that stayed in the file for `lasting_ms`.
    """
    rows = connection.execute(
        f"SELECT note, rowid, {_TIME} FROM agreed_content WHERE {_IS_REPLACED}"
        " AND (SELECT folder FROM agreed_note WHERE id = note) = ?"
        " ORDER BY note, rowid",
        (folder,),
    )
    expired = []
    for _, group in groupby(rows, itemgetter(0)):
        times = [(row, int.from_bytes(time)) for _, row, time in group]
        for at, (row, time_ms) in enumerate(times):
            has_lasted = at == 0 or time_ms - times[at - 1][1] >= lasting_ms
            is_likely = has_lasted or at >= len(times) - _LAST_KEPT
            if time_ms <= (likely_until_ms if is_likely else until_ms):
                expired.append(row)
    return expired


def delete_replaced(connection: apsw.Connection, rows: Iterable[int]) -> None:
    """Delete replaced file contents by row id, in the caller's transaction."""
    connection.executemany(
        "DELETE FROM agreed_content WHERE rowid = ?", [(each,) for each in rows]
    )


def _time(time_ms: int) -> bytes:
    """Return a time as bytes that sort like it."""
    return max(0, time_ms).to_bytes(8)
