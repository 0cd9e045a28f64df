"""Finds daily notes, whose name is a date such as `2026-12-26`."""

from typing import Final

import apsw

from crdt.graph.records import Node
from crdt.read_model.node_lists import IS_WRITTEN
from crdt.read_model.rows import NODE_COLUMNS, to_node

_ANY_DAY: Final = "[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]"


def read_note_of(connection: apsw.Connection, day: str) -> Node | None:
    """Return the daily note whose label or key is named `day` (YYYY-MM-DD)."""
    return _latest(connection, "label = ?1 OR '/' || key GLOB '*/' || ?1", day)


def read_last_note(connection: apsw.Connection) -> Node | None:
    """Return the daily note with the latest date."""
    return _latest(connection, "'/' || key GLOB ?", f"*/{_ANY_DAY}")


def read_likely_template(connection: apsw.Connection) -> Node | None:
    """Return a node whose key suggests that it is the template for daily notes."""
    return _latest(connection, "has_body AND '/' || key LIKE ?", "%/templates/daily%")


def _latest(connection: apsw.Connection, condition: str, value: str) -> Node | None:
    row = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE state = 1 AND {IS_WRITTEN}"
        f" AND ({condition}) ORDER BY substr(key, -10) DESC, key LIMIT 1",
        (value,),
    ).fetchone()
    return None if row is None else to_node(row)
