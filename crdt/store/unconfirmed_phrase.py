"""Keeps the recovery phrase in the store until the person has written it down."""

from typing import Final

from apsw import Connection

_NAME: Final = "device only: recovery phrase"
"""Backups leave out settings with this prefix."""


def read_unconfirmed_phrase(connection: Connection) -> str | None:
    """Return the phrase, None once it is confirmed."""
    value = connection.execute("SELECT value FROM setting WHERE name = ?", (_NAME,)).get
    return None if value is None else bytes(value).decode()


def write_unconfirmed_phrase(connection: Connection, words: str) -> None:
    connection.execute(
        "INSERT INTO setting (name, value) VALUES (?, ?)", (_NAME, words.encode())
    )


def delete_unconfirmed_phrase(connection: Connection) -> None:
    """Delete the phrase. SQLite overwrites the row, as `secure_delete` is on."""
    connection.execute("DELETE FROM setting WHERE name = ?", (_NAME,))
