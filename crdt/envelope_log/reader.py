"""Reads stored envelopes to send them to other devices, outside the owner's thread.

Rule: if the next envelope that a peer needs is not stored, it needs a checkpoint. That
envelope was deleted, or never made: see `crdt.envelope_log.outbox`. Or it is withheld:
see `crdt.store.newcomers`.
"""

from collections.abc import Container

from crdt.envelopes.envelope import decode
from crdt.ids import DeviceId
from crdt.store.database import Database, StoreReader
from crdt.store.devices import OWN_DEVICE
from crdt.store.newcomers import read_withheld
from crdt.store.sqlite_errors import store_errors


class EnvelopeReader(StoreReader):
    """Reads committed envelopes through a connection of its own."""

    def __init__(self, database: Database, own_device: DeviceId) -> None:
        """Open the connection; one thread at a time uses it."""
        super().__init__(database)
        self._own_device = own_device

    def after(
        self,
        device: DeviceId,
        sequence: int,
        max_bytes: int,
        readable: Container[bytes] = (),
    ) -> list[bytes]:
        """Return the envelopes that follow number `sequence`, in order.

        Returns at least one if there is any, and no more than fit into `max_bytes`.
        Returns none if the next envelope is not stored, or is withheld. `readable` are
        the ids of the closed epochs whose envelopes the receiver may have.
        """
        found: list[bytes] = []
        size = 0
        with store_errors():
            withheld = read_withheld(self._connection).vector.get(device, 0)
            for number, encoded in self._connection.execute(
                "SELECT sequence, bytes FROM envelope WHERE device = ? AND sequence > ?"
                " ORDER BY sequence",
                (self._number(device), sequence),
            ):
                size += len(encoded)
                is_next = number == sequence + len(found) + 1
                if not is_next or (found and size > max_bytes):
                    break
                if (
                    number <= withheld
                    and decode(encoded).header.epoch_key_id not in readable
                ):
                    break
                found.append(encoded)
        return found

    def _number(self, device: DeviceId) -> int:
        """Return the local number of a device, or -1 if no row names it."""
        if device == self._own_device:
            return OWN_DEVICE
        row = self._connection.execute(
            "SELECT id FROM device WHERE device_id = ?", (device,)
        ).fetchone()
        return -1 if row is None else int(row[0])
