"""Notes that free space in the store may still hold a deleted text of a circle.

The note is written in the transaction that deletes, so it survives a crash. The store's
maintenance acts on it.
"""

from typing import Final

import apsw

_NAME: Final = "excerpts deleted"


def note_remains(connection: apsw.Connection) -> None:
    """Note that an excerpt, a whole note or a reply was deleted."""
    insert = "INSERT OR IGNORE INTO setting (name, value) VALUES (?, x'')"
    connection.execute(insert, (_NAME,))


def has_remains(connection: apsw.Connection) -> bool:
    """Whether a text of a circle was deleted since `forget_remains`."""
    query = "SELECT 1 FROM setting WHERE name = ?"
    return bool(connection.execute(query, (_NAME,)).get)


def forget_remains(connection: apsw.Connection) -> None:
    """Record that the store's free space holds no deleted circle texts any more."""
    connection.execute("DELETE FROM setting WHERE name = ?", (_NAME,))
