"""Remembers when this device deleted whole folders.

A notes folder keeps a subfolder whose last file was deleted here, but not after these.
They are known by the `deleted_ms` of their nodes, so that no name outlasts an erasure.
"""

from collections.abc import Iterable
from typing import Final

import msgspec
from apsw import Connection

_NAME: Final = "device only: folder deletions"
_KEPT: Final = 100


def read_folder_deletions(connection: Connection) -> list[int]:
    """Return the times of the latest deletions of whole folders."""
    value = connection.execute("SELECT value FROM setting WHERE name = ?", (_NAME,)).get
    return [] if value is None else msgspec.msgpack.decode(value, type=list[int])


def add_folder_deletions(connection: Connection, times: Iterable[int]) -> None:
    """Record the times of folder deletions, in the caller's transaction."""
    kept = [*read_folder_deletions(connection)[-_KEPT:], *times]
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (_NAME, msgspec.msgpack.encode(kept)),
    )
