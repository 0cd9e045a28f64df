"""Deletes envelopes that all other devices have acknowledged.

Rules of this file:
1. Envelopes are copies for others: the graph itself is in the shards. Without another
   device the relays count, and without these the shared folders. If there is none of
   them, nobody can ask for an envelope, and none is kept.
2. The last envelope of each other device is always kept: another one with the same
   number proves that the device signed two histories.
3. A device that joins later, or returns after a long time, gets a checkpoint.
4. A removed member may be invited again, and then sends edits of old texts. So versions
   of texts are kept for its devices too, until they have been silent for `AWAY_MS`.
"""

from collections.abc import Collection, Iterable
from typing import Final

from crdt.envelope_log.acknowledgements import Acknowledgements
from crdt.envelope_log.chains import ChainStore
from crdt.ids import DeviceId
from crdt.replica.graph_writer import GraphWriter
from crdt.store.devices import OWN_DEVICE
from crdt.store.property_changes import forget_changes, has_known_changes
from crdt.store.settings import read_folders
from crdt.store.text_versions import forget_versions, settled_nodes
from crdt.vectors import VersionVector, held_by_all, merged

AWAY_MS: Final = 30 * 24 * 3600 * 1000
"""A device that was silent for longer is ignored if envelopes exceed `KEPT_BYTES`."""
KEPT_BYTES: Final = 64 * 1024 * 1024
_SIZED_EVERY_MS: Final = 3600 * 1000


class Pruning:
    """Deletes envelopes, and the rows of `NodeChanges` for them, in short steps."""

    def __init__(
        self,
        writer: GraphWriter,
        chains: ChainStore,
        acknowledgements: Acknowledgements,
    ) -> None:
        self._connection = writer.connection
        self._writer = writer
        self._chains = chains
        self._acknowledgements = acknowledgements
        self._fits_until_ms = 0

    def step(
        self,
        vector: VersionVector,
        readers: Collection[DeviceId],
        removed: Iterable[DeviceId],
        now_ms: int,
    ) -> bool:
        """Delete a few hundred envelopes of `vector`; return whether more are left.

        `readers` are the devices or relays for which envelopes are kept, and `removed`
        the devices whose unsent edits may still arrive.
        """
        awaited = [*readers, *self._active(removed, now_ms)]
        if self._drop_versions(vector, awaited, now_ms):
            return True
        if not readers:
            return self._drop_unheard(vector)
        everywhere = held_by_all(vector, readers, self._acknowledgements.vectors)
        due = self._due(everywhere, vector)
        if not due:
            due = self._due(self._held_by_active(vector, readers, now_ms), vector)
            due = due if due and self._is_too_much(now_ms) else {}
        changes = self._writer.node_changes
        known = [
            (self._chains.number(device), sequence)
            for device, sequence in everywhere.items()
        ]
        noted = changes.prunable(known)
        if not due and not noted:
            return False
        floor = merged(changes.floor or {}, everywhere)
        with self._writer.transaction():
            has_more = self._chains.prune(due)
            changes.write_floor(floor)
            has_more = changes.prune(noted) or has_more
        changes.floor = floor
        return has_more

    def _drop_versions(
        self, vector: VersionVector, readers: Collection[DeviceId], now_ms: int
    ) -> bool:
        """Delete a batch of merge data that all devices have; return if there was any.

        That is text versions and property changes. Each reader's own acknowledged
        envelopes must have arrived here first.
        """
        vectors = self._acknowledgements.vectors
        is_here = all(
            vectors.get(each, {}).get(each, 0) <= vector.get(each, 0)
            for each in readers
        )
        held = held_by_all(vector, readers, vectors) if is_here else {}
        everywhere = {self._chains.number(each): held[each] for each in held}
        with self._writer.preemptible():  # there are many while a device is away
            nodes = settled_nodes(self._connection, everywhere, now_ms)
        if not nodes and not has_known_changes(self._connection, everywhere):
            return False
        with self._writer.transaction():
            forget_changes(self._connection, everywhere)
            for node in nodes:
                forget_versions(self._connection, node)
        return True

    def _drop_unheard(self, vector: VersionVector) -> bool:
        """Delete some envelopes that nobody can ask for."""
        is_heard = self._writer.node_changes.floor is not None
        if is_heard or read_folders(self._connection):
            return False
        due = self._due(vector, vector)
        if not due:
            return False
        with self._writer.transaction():
            return self._chains.prune(due)

    def _due(self, held: VersionVector, vector: VersionVector) -> VersionVector:
        """Return the sequence up to which each device's envelopes can be deleted.

        All readers have `held`; `vector` is this device's. Another device's last
        envelope always stays.
        """
        due: dict[DeviceId, int] = {}
        for device, sequence in held.items():
            oldest = self._chains.oldest(device)
            is_own = self._chains.number(device) == OWN_DEVICE
            through = sequence if is_own else min(sequence, vector[device] - 1)
            if oldest is not None and oldest <= through:
                due[device] = through
        return due

    def _held_by_active(
        self, vector: VersionVector, readers: Collection[DeviceId], now_ms: int
    ) -> VersionVector:
        """Return the vector common to recently active readers; empty without any."""
        active = self._active(readers, now_ms)
        vectors = self._acknowledgements.vectors
        return held_by_all(vector, active, vectors) if active else {}

    def _active(self, devices: Iterable[DeviceId], now_ms: int) -> list[DeviceId]:
        heard_ms = self._acknowledgements.heard_ms
        return [each for each in devices if now_ms - heard_ms.get(each, 0) < AWAY_MS]

    def _is_too_much(self, now_ms: int) -> bool:
        """Whether envelopes take more than `KEPT_BYTES`; measured once an hour."""
        if now_ms < self._fits_until_ms:
            return False
        if self._chains.stored_bytes() > KEPT_BYTES:
            return True
        self._fits_until_ms = now_ms + _SIZED_EVERY_MS
        return False
