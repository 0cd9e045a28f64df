"""Stores which versions of a canvas or settings file a folder has had, for merges.

A row has the `state` of an entry, which begins with the hash. The bytes are in the
store of attachments, which keeps them as long as the row exists.
"""

from itertools import pairwise
from typing import Final

import apsw

from crdt.ids import NodeKey

MOST_BASES: Final = 32


def keep_base(
    connection: apsw.Connection, folder: int, node: NodeKey, state: bytes, now_ms: int
) -> None:
    """Store a file's version as a merge base, in the caller's transaction.

    Above the limit, the version that lasted the shortest for its age is dropped, as
    another device is least likely to have gone offline with it.
    """
    connection.execute(
        "INSERT OR IGNORE INTO merge_base (node, folder, state, since_ms)"
        " VALUES (?, ?, ?, ?)",
        (node, folder, state, now_ms),
    )
    query = (
        "SELECT id, since_ms FROM merge_base WHERE node = ? AND folder = ? ORDER BY id"
    )
    times = dict[int, int](connection.execute(query, (node, folder)))
    if len(times) > MOST_BASES:
        worth = {
            row: (times[later] - times[row]) / max(1, now_ms - times[later])
            # Keep the oldest, an ancestor of all others.
            for row, later in pairwise([*times][1:])
        }
        least = min(worth, key=worth.__getitem__)
        connection.execute("DELETE FROM merge_base WHERE id = ?", (least,))


def read_bases(connection: apsw.Connection, folder: int, node: NodeKey) -> list[bytes]:
    """Return the states that a file has had, the newest first."""
    query = (
        "SELECT state FROM merge_base WHERE node = ? AND folder = ? ORDER BY id DESC"
    )
    return [state for (state,) in connection.execute(query, (node, folder))]


def last_base_ms(connection: apsw.Connection, folder: int, node: NodeKey) -> int:
    """Return since when a file has had its newest state; 0 if it has none."""
    query = "SELECT max(since_ms) FROM merge_base WHERE node = ? AND folder = ?"
    return int(connection.execute(query, (node, folder)).get or 0)


def base_files(connection: apsw.Connection) -> set[str]:
    """Return the file hashes of all merge bases."""
    rows = connection.execute("SELECT substr(state, 1, 32) FROM merge_base")
    return {digest.hex() for (digest,) in rows}


def forget_bases(connection: apsw.Connection, node: NodeKey) -> set[str]:
    """Delete the versions of a node, in the caller's transaction; return the hashes."""
    query = "DELETE FROM merge_base WHERE node = ? RETURNING substr(state, 1, 32)"
    return {digest.hex() for (digest,) in connection.execute(query, (node,))}
