"""Gives each device a small local number, so that rows name a device in one byte."""

from collections.abc import Iterable
from typing import Final

import apsw

from crdt.ids import DeviceId

OWN_DEVICE: Final = 0
"""This device; others count from 1."""
UNKNOWN_DEVICE: Final = -2
"""As the author of a change: a checkpoint does not say who made it."""
FORMER_DEVICE: Final = -1
"""The pseudo device number that owns the editor client ids of forked devices."""


def device_number(connection: apsw.Connection, device: DeviceId) -> int:
    """Return the number of a device; give it a new one if it has none."""
    row = connection.execute(
        "SELECT id FROM device WHERE device_id = ?", (device,)
    ).fetchone()
    if row is not None:
        return int(row[0])
    connection.execute("INSERT INTO device (device_id) VALUES (?)", (device,))
    return connection.last_insert_rowid()


def write_former(
    connection: apsw.Connection, removed: Iterable[tuple[DeviceId, bool]]
) -> None:
    """Store whether each device is removed; a change has its energy recomputed."""
    connection.executemany(
        "UPDATE device SET is_former = ?1, unweighed_from = 0"
        " WHERE device_id = ?2 AND is_former != ?1",
        [(is_removed, device) for device, is_removed in removed],
    )


def device_ids(connection: apsw.Connection) -> dict[int, DeviceId]:
    """Return the devices that rows name, by number."""
    rows = connection.execute("SELECT id, device_id FROM device")
    return {number: DeviceId(device) for number, device in rows}
