"""Stores the nodes whose place in a tree must be checked after a merge.

They are written with the merge, so the check survives a crash.
"""

from collections.abc import Iterable
from typing import Final

import apsw

from crdt.ids import NodeKey

_PREFIX: Final = "unchecked tree node "


def note_unchecked(connection: apsw.Connection, keys: Iterable[NodeKey]) -> None:
    """Queue nodes for a tree check, in the caller's transaction."""
    connection.executemany(
        "INSERT OR IGNORE INTO setting (name, value) VALUES (?, x'')",
        [(_PREFIX + key,) for key in keys],
    )


def read_unchecked(connection: apsw.Connection, limit: int) -> list[NodeKey]:
    """Return up to `limit` nodes that are queued for a tree check."""
    rows = connection.execute(
        f"SELECT name FROM setting WHERE name GLOB '{_PREFIX}*' LIMIT ?", (limit,)
    )
    return [NodeKey(str(name).removeprefix(_PREFIX)) for (name,) in rows]


def forget_unchecked(connection: apsw.Connection, keys: Iterable[NodeKey]) -> None:
    """Remove nodes from the queue of tree checks, in the caller's transaction."""
    connection.executemany(
        "DELETE FROM setting WHERE name = ?", [(_PREFIX + key,) for key in keys]
    )
