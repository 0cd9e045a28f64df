"""Stores this device's copies of trashed nodes whose content has left a shared space.

See `crdt.graph.withholding`. All functions write in the caller's transaction.
"""

import hashlib
from typing import Final

import apsw
import msgspec

from crdt.graph.withholding import WithheldFields

_FIELDS: Final = "withheld fields "
_TEXT: Final = "withheld text "
WITHHELD_TEXT: Final = f"(SELECT value FROM setting WHERE name = '{_TEXT}' || ?1)"
"""SQL for the text that stands in for the emptied body of the node row `?1`."""
IS_WITHHELD: Final = (
    f"EXISTS (SELECT 1 FROM setting WHERE name = '{_FIELDS}' || node.id)"
)
"""SQL condition for the nodes of which this device keeps a copy."""
_WRITE: Final = "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)"
_DELETE: Final = "DELETE FROM setting WHERE name = ?"


def read_withheld_fields(
    connection: apsw.Connection, node: int
) -> WithheldFields | None:
    """Return this device's copy of the fields of a withheld node row, or None."""
    query = "SELECT value FROM setting WHERE name = ?"
    value = connection.execute(query, (f"{_FIELDS}{node}",)).get
    return None if value is None else msgspec.json.decode(value, type=WithheldFields)


def write_withheld_fields(
    connection: apsw.Connection, node: int, fields: WithheldFields | None
) -> None:
    """Store the withheld fields of a node row; None deletes them."""
    if fields is None:
        connection.execute(_DELETE, (f"{_FIELDS}{node}",))
    else:
        connection.execute(_WRITE, (f"{_FIELDS}{node}", msgspec.json.encode(fields)))


def read_withheld_text(connection: apsw.Connection, node: int) -> str | None:
    """Return the text of a node row, if it is withheld and this device has it."""
    text: bytes | None = connection.execute(f"SELECT {WITHHELD_TEXT}", (node,)).get
    return None if text is None else text.decode()


def write_withheld_text(connection: apsw.Connection, node: int, text: str) -> None:
    """Let a text stand in for the body of a node row, with its hash."""
    connection.execute(_WRITE, (f"{_TEXT}{node}", text.encode()))
    write_text_hash(connection, node, text)


def delete_withheld_text(connection: apsw.Connection, node: int) -> None:
    """Show the body of a node row again. The caller has to write its hash."""
    connection.execute(_DELETE, (f"{_TEXT}{node}",))


def write_text_hash(connection: apsw.Connection, node: int, text: str) -> None:
    """Store the hash of `text` as that of the body of a node row."""
    text_hash = hashlib.sha256(text.encode()).digest() if text else b""
    connection.execute(
        "UPDATE body SET text_hash = ? WHERE node = ?", (text_hash, node)
    )
