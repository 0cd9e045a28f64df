"""Stores the links that a move has yet to update, in batches of texts.

They are written with the move, so the updates survive a crash.
"""

from collections.abc import Iterable
from typing import Final

import apsw

_PREFIX: Final = "pending links "


def write_pending_links(connection: apsw.Connection, batches: Iterable[bytes]) -> None:
    """Store the encoded batches of one move, in the caller's transaction."""
    connection.executemany(
        "INSERT INTO setting (name, value) VALUES (?, ?)",
        [(f"{_PREFIX}{number}", each) for number, each in enumerate(batches)],
    )


def read_pending_links(connection: apsw.Connection) -> tuple[str, bytes] | None:
    """Return the name and the bytes of one batch, None if none is left."""
    query = f"SELECT name, value FROM setting WHERE name GLOB '{_PREFIX}*' LIMIT 1"
    found: tuple[str, bytes] | None = connection.execute(query).get
    return found


def forget_pending_links(connection: apsw.Connection, name: str) -> None:
    """Delete a batch, in the caller's transaction."""
    connection.execute("DELETE FROM setting WHERE name = ?", (name,))
