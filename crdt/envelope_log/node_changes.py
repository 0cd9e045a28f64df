"""Stores which envelope has the last change of each node.

This tells on how many devices a node is safe. Rules of this file:

1. A row is written in the transaction of the change. It is deleted when every device
   that reads has acknowledged its envelope.
2. A node without a row has not changed since `floor`: every device that acknowledged
   this version vector has the node.
"""

from collections.abc import Iterable, Mapping
from typing import Final

import apsw
import msgspec

from crdt.ids import DeviceId
from crdt.store.devices import OWN_DEVICE
from crdt.vectors import VersionVector

_FLOOR: Final = "safety floor"
_FORGET_ROWS: Final = 4096


class NodeChanges:
    """The table `node_change`, and the version vector since which it is complete."""

    def __init__(self, connection: apsw.Connection) -> None:
        self._connection = connection
        row = connection.execute(
            "SELECT value FROM setting WHERE name = ?", (_FLOOR,)
        ).fetchone()
        self.floor: VersionVector | None = None
        """The version vector since which node changes are recorded; None while no other
        device or relay has the space, and nothing is recorded.
        """
        if row is not None:
            self.floor = msgspec.msgpack.decode(row[0], type=dict[DeviceId, int])

    def write_floor(self, floor: VersionVector | None) -> None:
        """Store the version vector since which node changes are recorded, in the
        caller's transaction. None deletes all records.
        """
        if floor is None:
            self._connection.execute("DELETE FROM node_change")
            self._connection.execute("DELETE FROM setting WHERE name = ?", (_FLOOR,))
            return
        self._connection.execute(
            "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
            (_FLOOR, msgspec.msgpack.encode(floor)),
        )

    def write(self, origins: Mapping[int, tuple[int, int]]) -> None:
        """Store (device number, sequence) of each changed node's envelope.

        Writes in the caller's transaction. Sequence 0 is an own change without an
        envelope so far.
        """
        if not origins:
            return
        self._connection.executemany(
            "INSERT OR REPLACE INTO node_change (node, device, sequence)"
            " VALUES (?, ?, ?)",
            [(node, *origin) for node, origin in origins.items()],
        )

    def seal(self, sequence: int) -> None:
        """Assign this device's unsealed node changes to its envelope `sequence`."""
        self._connection.execute(
            "UPDATE node_change SET sequence = ? WHERE device = ? AND sequence = 0",
            (sequence, OWN_DEVICE),
        )

    def prunable(self, through: Iterable[tuple[int, int]]) -> list[tuple[int, int]]:
        """Return the (device number, sequence) limits that have rows to prune."""
        return [
            place
            for place in through
            if self._connection.execute(
                "SELECT 1 FROM node_change WHERE device = ? AND sequence BETWEEN 1"
                " AND ? LIMIT 1",
                place,
            ).fetchone()
        ]

    def prune(self, through: Iterable[tuple[int, int]]) -> bool:
        """Delete some rows up to these (device number, sequence).

        Returns whether more are left.
        """
        left = _FORGET_ROWS
        for device, sequence in through:
            self._connection.execute(
                "DELETE FROM node_change WHERE node IN (SELECT node FROM node_change"
                " WHERE device = ? AND sequence BETWEEN 1 AND ? LIMIT ?)",
                (device, sequence, left),
            )
            left -= self._connection.changes()
            if left <= 0:
                return True
        return False


def is_unknown_edit(connection: apsw.Connection, author: int, node: int) -> bool:
    """Whether this device made the last change of a node, and an author lacked it.

    `author` is the local number of a device whose last envelope is being merged.
    """
    row = connection.execute(
        "SELECT sequence > coalesce((SELECT sequence FROM past WHERE author = ?1 AND"
        " device = ?2), 0) FROM node_change WHERE node = ?3 AND device = ?2",
        (author, OWN_DEVICE, node),
    ).fetchone()
    return row is not None and bool(row[0])
