"""Stores how the properties of nodes changed, until all devices know it.

Of two values that were written apart, the graph keeps one. The device whose value lost
finds here from which value both began, and merges them, see
`crdt.replica.merging_properties`. All functions write in the caller's transaction.
"""

from collections.abc import Iterable, Mapping
from typing import Any

import apsw
import msgspec

from crdt.graph.origin import ORIGIN, is_program_name
from crdt.graph.records import Metadata, has_same
from crdt.store.devices import OWN_DEVICE


def note_properties(
    connection: apsw.Connection,
    place: tuple[int, int, int],
    before: Metadata,
    after: Metadata,
) -> None:
    """Record a change; `place` is (node, device, sequence of its envelope)."""
    connection.executemany(
        "INSERT INTO property_change (node, device, sequence, name, before, after)"
        " VALUES (?, ?, ?, ?, ?, ?)",
        [
            (*place, name, _encoded(before, name), _encoded(after, name))
            for name in {**before, **after}
            if not has_same(before, after, name)
        ],
    )


def note_replaced(
    connection: apsw.Connection,
    place: tuple[int, int],
    own: Metadata,
    names: Iterable[str],
) -> None:
    """Record properties overwritten concurrently; `place` is (node, winning device).

    The base is the last value that the winner knew, whoever changed it since.
    """
    node, author = place
    for name in names:
        base = value = _encoded(own, name)
        changes: list[Any] = connection.execute(
            "SELECT before, after FROM property_change AS change"
            " WHERE node = ?1 AND name = ?2 AND device != ?3 AND sequence > ifnull("
            " (SELECT sequence FROM past WHERE author = ?3 AND device = change.device),"
            " 0) ORDER BY id DESC",
            (node, name, author),
        ).fetchall()
        for before, after in changes:
            if after != base:
                break  # the winner knew the change between these two
            base = before
        connection.execute(
            "INSERT OR IGNORE INTO replaced_property VALUES (?, ?, ?, ?)",
            (node, name, base if changes else None, value),
        )
    connection.execute("INSERT OR IGNORE INTO unmerged_node VALUES (?)", (node,))


def note_invalid_front(
    connection: apsw.Connection, place: tuple[int, int], own: Metadata
) -> None:
    """Queue a merge if a device put front matter into a body, concurrently with local
    property changes. `place` is (node, that device).
    """
    rows = connection.execute(
        "SELECT DISTINCT name FROM property_change WHERE node = ?1 AND device = ?3 AND"
        " sequence > ifnull((SELECT sequence FROM past WHERE author = ?2 AND"
        " device = ?3), 0)",
        (*place, OWN_DEVICE),
    )
    names = {str(name) for (name,) in rows}
    if ORIGIN not in names:
        if all(map(is_program_name, names)):
            return
        connection.execute(
            "INSERT OR IGNORE INTO replaced_property VALUES (?1, ?2, ?3, ?3)",
            (place[0], ORIGIN, _encoded(own, ORIGIN)),
        )
    note_replaced(connection, place, own, [ORIGIN])


def take_replaced(connection: apsw.Connection, node: int) -> dict[str, tuple[Any, Any]]:
    """Return (base, local value) of a node's concurrently overwritten properties."""
    rows = connection.execute(
        "DELETE FROM replaced_property WHERE node = ? RETURNING name, base, own",
        (node,),
    )
    return {name: (_decoded(base), _decoded(own)) for name, base, own in rows}


def has_known_changes(connection: apsw.Connection, known: Mapping[int, int]) -> bool:
    """Whether a version vector, by local device number, covers the oldest change."""
    query = "SELECT device, sequence FROM property_change ORDER BY id LIMIT 1"
    oldest = connection.execute(query).get
    return oldest is not None and bool(oldest[1] <= known.get(oldest[0], 0))


def forget_changes(connection: apsw.Connection, known: Mapping[int, int]) -> None:
    """Delete a batch of the changes that a version vector covers."""
    connection.executemany(
        "DELETE FROM property_change WHERE device = ? AND sequence <= ?"
        " AND id < (SELECT min(id) + 2000 FROM property_change)",
        [*known.items()],
    )


def _encoded(metadata: Metadata, name: str) -> bytes | None:
    return msgspec.json.encode(metadata[name]) if name in metadata else None


def _decoded(value: bytes | None) -> Any:
    return msgspec.UNSET if value is None else msgspec.json.decode(value)
