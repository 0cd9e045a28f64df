"""Stores which envelopes other devices acknowledged as durable.

Rule: it is written now and then, not after each acknowledgement. A crash loses only the
last ones, and the other devices send them again.
"""

from collections.abc import Mapping

import apsw

from crdt.envelope_log.chains import ChainStore
from crdt.ids import DeviceId
from crdt.vectors import EMPTY_VECTOR, MAX_SEQUENCE, VersionVector, merged


class Acknowledgements:
    """The version vectors of other devices, and when each was last in contact."""

    def __init__(self, connection: apsw.Connection, chains: ChainStore) -> None:
        self._connection = connection
        self._chains = chains
        self.is_unsaved = False
        self._vectors: dict[DeviceId, VersionVector] = {}
        for peer, device, sequence in connection.execute(
            "SELECT peer, device, sequence FROM acknowledged"
        ):
            vector = self._vectors.get(chains.device(peer), EMPTY_VECTOR)
            acknowledged = {chains.device(device): int(sequence)}
            self._vectors[chains.device(peer)] = merged(vector, acknowledged)
        self.heard_ms = {
            chains.device(peer): int(last_ms)
            for peer, last_ms in connection.execute("SELECT peer, last_ms FROM heard")
        }

    @property
    def vectors(self) -> Mapping[DeviceId, VersionVector]:
        """The version vector that each device acknowledged."""
        return dict(self._vectors)

    def receive(self, peer: DeviceId, vector: VersionVector, now_ms: int) -> bool:
        """Record a peer's acknowledgement; return whether its version vector advanced.

        Sequences below the recorded ones are ignored.
        """
        before = self._vectors.get(peer, EMPTY_VECTOR)
        progress = {
            device: min(sequence, MAX_SEQUENCE)
            for device, sequence in vector.items()
            if sequence > before.get(device, 0)
        }
        self.note_contact(peer, now_ms)
        if progress:
            self._vectors[peer] = {**before, **progress}
            self.is_unsaved = True
        return bool(progress)

    def replace(self, peer: DeviceId, vector: VersionVector, now_ms: int) -> None:
        """Overwrite a relay's version vector, which shrinks if it lost envelopes."""
        lost = dict.fromkeys(self._vectors.get(peer, EMPTY_VECTOR), 0)
        self._vectors[peer] = {**lost, **vector}
        self.note_contact(peer, now_ms)

    def note_contact(self, peer: DeviceId, now_ms: int) -> None:
        """Note that a device was in contact, or became known, at this time."""
        self.heard_ms[peer] = max(now_ms, self.heard_ms.get(peer, 0))
        self.is_unsaved = True

    def write(self) -> None:
        """Store the version vectors and contact times, in the caller's transaction."""
        number = self._chains.number
        self._connection.executemany(
            "INSERT OR REPLACE INTO acknowledged (peer, device, sequence)"
            " VALUES (?, ?, ?)",
            [
                (number(peer), number(device), sequence)
                for peer, vector in self._vectors.items()
                for device, sequence in vector.items()
            ],
        )
        self._connection.executemany(
            "INSERT OR REPLACE INTO heard (peer, last_ms) VALUES (?, ?)",
            [(number(peer), last_ms) for peer, last_ms in self.heard_ms.items()],
        )
