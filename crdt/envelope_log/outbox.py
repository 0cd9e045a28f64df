"""Seals this device's changes into envelopes, and stores them for other devices.

To seal is to encrypt and sign. A device's envelopes form a hash chain, and each
declares which envelopes of other devices its author had merged (its causal past).
Envelopes are stored in the caller's transaction, together with the new head of the
chain.
"""

from collections.abc import Callable, Sequence
from typing import Any

import apsw
import msgspec

from crdt.envelope_log.authorship import Beginning, beginnings, write_authorship
from crdt.envelopes.batching import split_into_batches
from crdt.envelopes.chain import next_header
from crdt.envelopes.envelope import envelope_hash, seal
from crdt.envelopes.payload import (
    MAX_KNOWN_HEADS,
    BodyChange,
    Change,
    KnownHead,
    Payload,
    ShardChange,
)
from crdt.envelopes.sealed_record import SALT_BYTES
from crdt.errors import InvalidError
from crdt.ids import DeviceId, NodeKey
from crdt.keys.crypto import SigningKey
from crdt.keys.space_keys import SpaceKeys
from crdt.store import journal
from crdt.store.devices import OWN_DEVICE
from crdt.store.journal import Totals
from crdt.vectors import HASH_BYTES, MARK_BYTES, ChainHead


class Outbox(msgspec.Struct, frozen=True):
    """Appends to this device's chain of envelopes in one space."""

    connection: apsw.Connection
    device: DeviceId
    signing_key: Callable[[], SigningKey]
    keys: SpaceKeys
    randomness: Callable[[int], bytes]

    def write(
        self,
        changes: Sequence[Change],
        totals: Totals,
        number: Callable[[NodeKey], int] | None,
        *,
        has_merged: bool,
    ) -> list[tuple[DeviceId, int, bytes]]:
        """Seal and store changes; return (device, sequence, bytes) of each envelope.

        `changes` must be all of this device's changes that are in no envelope yet.
        `number` maps a key to its row number, to record authorship; it is None while no
        other device reads the graph. `has_merged` says whether remote changes may have
        been merged since the last envelope.

        An update that is too large for an envelope leaves a gap in the chain instead.
        """
        written: list[tuple[DeviceId, int, bytes]] = []
        device, epoch = self.device, self.keys.present_epoch
        past = self._take_new_past() if has_merged else ()
        for batch in split_into_batches(changes):
            head = ChainHead(totals.chain_sequence, totals.chain_hash)
            header = next_header(head, self.keys.space, device, epoch.id)
            salt = self.randomness(SALT_BYTES)
            payload = Payload(past, batch)
            try:
                sealed = seal(header, payload, epoch, self.signing_key(), salt)
            except InvalidError:
                if not _is_one_update(batch):
                    raise
                # The change may be acknowledged already, and a checkpoint splits it.
                self.skip_envelope(
                    totals, [*beginnings(batch, number)] if number else ()
                )
                continue
            past = ()
            head = ChainHead(header.sequence, envelope_hash(sealed))
            self.connection.execute(
                "INSERT INTO envelope (device, sequence, bytes) VALUES (?, ?, ?)",
                (OWN_DEVICE, head.sequence, sealed),
            )
            if number is not None:
                places = beginnings(batch, number)
                write_authorship(self.connection, OWN_DEVICE, head, places)
            written.append((device, head.sequence, sealed))
            totals.chain_sequence, totals.chain_hash = head.sequence, head.hash
        self._note_sealed(totals)
        return written

    def leave_out(self, totals: Totals) -> None:
        """Mark all changes as sealed without an envelope; peers get a checkpoint."""
        self.skip_envelope(totals, ())
        self._note_sealed(totals)

    def _note_sealed(self, totals: Totals) -> None:
        has_frozen = totals.sealed_through < totals.frozen_through
        totals.sealed_through = totals.journal
        if has_frozen:  # otherwise every row still waits to be frozen
            journal.trim(self.connection, totals)

    def skip_envelope(self, totals: Totals, written: Sequence[Beginning]) -> None:
        """Leave a gap in the chain, which forces other devices to fetch a checkpoint.

        `written` is recorded as the content of the missing envelope.
        """
        totals.chain_sequence += 1
        totals.chain_hash = self.randomness(HASH_BYTES)
        if written:
            head = ChainHead(totals.chain_sequence, totals.chain_hash)
            write_authorship(self.connection, OWN_DEVICE, head, written)

    def _take_new_past(self) -> tuple[KnownHead, ...]:
        """Return the heads merged since the last envelope; mark them as declared."""
        found: list[tuple[Any, ...]] = self.connection.execute(
            "SELECT device.device_id, held.device, max(held.sequence), held.hash"
            " FROM (SELECT * FROM chain UNION ALL SELECT * FROM brought) AS held"
            " JOIN device ON device.id = held.device"
            " LEFT JOIN past ON past.author = ?1 AND past.device = held.device"
            " WHERE held.sequence > coalesce(past.sequence, 0)"
            " GROUP BY held.device ORDER BY device.device_id LIMIT ?2",
            (OWN_DEVICE, MAX_KNOWN_HEADS),
        ).fetchall()
        self.connection.executemany(
            "INSERT OR REPLACE INTO past (author, device, sequence) VALUES (?, ?, ?)",
            [(OWN_DEVICE, number, sequence) for _, number, sequence, _ in found],
        )
        return tuple(
            KnownHead(DeviceId(device), sequence, digest[:MARK_BYTES])
            for device, _, sequence, digest in found
        )


def _is_one_update(batch: Sequence[Change]) -> bool:
    return len(batch) == 1 and isinstance(batch[0], ShardChange | BodyChange)
