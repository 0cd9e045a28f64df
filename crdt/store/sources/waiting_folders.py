"""Stores which notes folders wait for their baseline, after a device joined anew."""

from collections.abc import Mapping
from typing import Final

import apsw
import msgspec

from crdt.ids import DeviceId

_NAME: Final = "device only: waiting folders"


class WaitingFolder(msgspec.Struct, frozen=True):
    """A notes folder that is paused until the graph is complete."""

    device: DeviceId
    """The former device whose store has its baseline."""
    was_paused: bool
    """Whether the person had paused it."""


def read_waiting_folders(connection: apsw.Connection) -> dict[str, WaitingFolder]:
    """Return the notes folders that wait for their baseline, by `NotesFolder.mark`."""
    value = connection.execute("SELECT value FROM setting WHERE name = ?", (_NAME,)).get
    if value is None:
        return {}
    return msgspec.msgpack.decode(value, type=dict[str, WaitingFolder])


def write_waiting_folders(
    connection: apsw.Connection, folders: Mapping[str, WaitingFolder]
) -> None:
    """Replace the folders that wait for their baseline, in the caller's transaction."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (_NAME, msgspec.msgpack.encode(folders)),
    )
