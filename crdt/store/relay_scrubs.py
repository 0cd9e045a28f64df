"""Stores how many checkpoints each relay got since the last scrub of this device."""

from typing import Final

import apsw
import msgspec

from crdt.ids import DeviceId
from crdt.store.erasures import ErasedRange, read_erased

_NAME: Final = "scrubbed relays"


class RelayProgress(msgspec.Struct, frozen=True):
    """How far the relays are with one erased range."""

    erased: ErasedRange | None = None
    checkpoints: dict[DeviceId, int] = {}
    """How many complete checkpoints each relay got since then."""


def read_relay_progress(connection: apsw.Connection) -> RelayProgress:
    """Return the progress for the present erased range."""
    erased = read_erased(connection)
    value = connection.execute("SELECT value FROM setting WHERE name = ?", (_NAME,)).get
    if value is not None:
        stored = msgspec.msgpack.decode(value, type=RelayProgress)
        if stored.erased == erased:
            return stored
    return RelayProgress(erased)


def write_relay_progress(connection: apsw.Connection, progress: RelayProgress) -> None:
    """Store the progress, in the caller's transaction."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (_NAME, msgspec.msgpack.encode(progress)),
    )
