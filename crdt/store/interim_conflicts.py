"""Stores the places in texts that Yjs has merged by characters, while this device may
not write their merge. These conflict records are not synced.
"""

from typing import Any, Final

import apsw
import msgspec

_NAME: Final = "interim conflicts/"


def write_interim(
    connection: apsw.Connection, node: int, records: dict[str, Any]
) -> None:
    """Replace a node's records, given by name, in the caller's transaction."""
    connection.execute("DELETE FROM setting WHERE name = ?", (f"{_NAME}{node}",))
    if records:
        connection.execute(
            "INSERT INTO setting (name, value) VALUES (?, ?)",
            (f"{_NAME}{node}", msgspec.json.encode(records)),
        )


def read_interim(connection: apsw.Connection) -> dict[int, dict[str, Any]]:
    """Return the records of all nodes, by the nodes' numbers."""
    query = "SELECT name, value FROM setting WHERE name GLOB ?"
    return {
        int(name.removeprefix(_NAME)): msgspec.json.decode(value)
        for name, value in connection.execute(query, (f"{_NAME}*",))
    }
