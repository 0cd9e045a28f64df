"""Records which nodes of a shared space other devices changed, until that was seen.

Ids of the history differ between devices, but the sequences of envelopes do not. A row
joins the two, so a version vector can say on every device what a person has seen. The
ids of rows are in the order of arrival. Rows hold no content.
"""

from collections.abc import Iterable, Mapping
from enum import IntFlag, auto
from typing import Final

import apsw
import msgspec

from crdt.store.devices import UNKNOWN_DEVICE

_HEADS_BEFORE: Final = "heads before the checkpoint"


class ChangeFlag(IntFlag):
    """What a change did to a node, and what is known about it."""

    NEW = auto()
    FIELDS = auto()
    TEXT = auto()
    MIXED = auto()
    """The history has no versions that separate it from other devices' changes."""
    UNCERTAIN = auto()
    """The device is one of several that may have made it."""


def write_unseen(
    connection: apsw.Connection,
    envelope: tuple[int, int],
    step: int,
    now_ms: int,
    arrivals: Mapping[int, ChangeFlag],
) -> None:
    """Store the changes of one step, by node. `envelope` is (device, sequence)."""
    connection.executemany(
        "INSERT INTO unseen_change (node, device, sequence, step, time_ms, flags)"
        " VALUES (?, ?, ?, ?, ?, ?)",
        [(node, *envelope, step, now_ms, int(e)) for node, e in arrivals.items()],
    )


def extend_unseen(
    connection: apsw.Connection, node: int, envelope: tuple[int, int], now_ms: int
) -> bool:
    """Add continued typing to a node's last change; False if that was seen already."""
    connection.execute(
        "UPDATE unseen_change SET id = (SELECT max(id) + 1 FROM unseen_change),"
        " sequence = ?3, time_ms = ?4 WHERE device = ?2"
        " AND id = (SELECT max(id) FROM unseen_change WHERE node = ?1)",
        (node, *envelope, now_ms),
    )
    return connection.changes() > 0


def delete_seen(connection: apsw.Connection, seen: Mapping[int, int]) -> None:
    """Delete the changes up to a sequence of each device, by its local number."""
    connection.executemany(
        "DELETE FROM unseen_change WHERE device = ? AND sequence <= ?", [*seen.items()]
    )


def write_heads_before(connection: apsw.Connection, heads: Mapping[int, int]) -> None:
    """Store each device's last sequence, by its number, when a checkpoint begins."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (_HEADS_BEFORE, msgspec.msgpack.encode(heads)),
    )


def read_heads_before(connection: apsw.Connection) -> dict[int, int]:
    """Return each device's last sequence from before the latest checkpoint."""
    query = "SELECT value FROM setting WHERE name = ?"
    stored = connection.execute(query, (_HEADS_BEFORE,)).get
    return msgspec.msgpack.decode(stored, type=dict[int, int]) if stored else {}


def unattributed(connection: apsw.Connection) -> list[tuple[int, int, int, ChangeFlag]]:
    """Return (id, node, step, flags) of the changes that checkpoints have brought."""
    rows = connection.execute(
        "SELECT id, node, step, flags FROM unseen_change WHERE device = ?",
        (UNKNOWN_DEVICE,),
    )
    return [(row, node, step, ChangeFlag(flags)) for row, node, step, flags in rows]


def attribute(
    connection: apsw.Connection,
    row: int,
    envelopes: Iterable[tuple[int, int]],
    flags: ChangeFlag,
) -> None:
    """Replace a checkpoint's change by one for each (device, sequence)."""
    connection.executemany(
        "INSERT INTO unseen_change (node, device, sequence, step, time_ms, flags)"
        " SELECT node, ?, ?, step, time_ms, ? FROM unseen_change WHERE id = ?",
        [(*each, int(flags), row) for each in envelopes],
    )
    connection.execute("DELETE FROM unseen_change WHERE id = ?", (row,))
