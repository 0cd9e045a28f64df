"""The journal, a write-ahead log of changes that are not yet in shards or envelopes.

A commit appends at most one row, however many shards it touches. Later, changes are
*frozen* (moved to the shards' tails) and, if they are this device's, *sealed* (put into
envelopes). Invariant: a row is deleted only when neither step needs it any more.

This module also stores the totals of the graph, which every commit updates.
"""

import zlib
from collections.abc import Sequence
from typing import Final

import apsw
import msgspec

from crdt.envelopes.payload import Change, ShardChange
from crdt.graph import digest
from crdt.graph.events import NODE_EVENTS, STATUS_EVENTS, Event
from crdt.store.devices import OWN_DEVICE
from crdt.store.shards import Shards
from crdt.vectors import EMPTY_CHAIN

MAX_BYTES: Final = 12 * 1024 * 1024
"""At this size the journal is frozen, which bounds the replay after a crash."""
IDLE_BYTES: Final = 1024 * 1024
"""While the store is idle, the journal is already frozen above this size."""
_PLAIN_BYTES: Final = 2048
_ZLIB: Final = b"x"
"""The first byte of a compressed row; no MessagePack array starts with it."""


class Totals(msgspec.Struct, array_like=True):
    """The graph's counts and digest, and the positions reached in its logs."""

    nodes: int = 0
    edges: int = 0
    digest: bytes = bytes(digest.DIGEST_BYTES)
    events: int = 0
    """The number of the last event."""
    sealed_through: int = 0
    """The last journal row whose local changes are in envelopes."""
    frozen_through: int = 0
    """The last journal row whose updates are in shard tails."""
    journal: int = 0
    """The number of the last journal row."""
    chain_sequence: int = 0
    chain_hash: bytes = EMPTY_CHAIN.hash
    journal_bytes: int = 0
    """The size of the journal rows that are not frozen."""
    time_ms: int = 0
    """When the last changes were written, by the clock of this device."""
    unstored_event: int = 0
    """The last event that cannot be reconstructed from the store after a restart.

    A listener that has missed it must be told that events were lost.
    """

    def add_events(self, events: Sequence[Event]) -> None:
        """Advance the event counters by the events of a commit."""
        self.events += len(events)
        for back, event in enumerate(reversed(events)):
            if event.type not in NODE_EVENTS and event.type not in STATUS_EVENTS:
                self.unstored_event = self.events - back
                break


class TotalsChange(msgspec.Struct):
    """What one batch adds to the totals."""

    nodes: int = 0
    edges: int = 0
    added: int = 0
    removed: int = 0
    """The sum of the hashes that the batch subtracts from the graph digest."""


def read_totals(connection: apsw.Connection) -> Totals:
    """Return the graph's totals as of the last commit."""
    row = connection.execute(
        "SELECT value FROM setting WHERE name = 'totals'"
    ).fetchone()
    return Totals() if row is None else msgspec.msgpack.decode(row[0], type=Totals)


def write_totals(connection: apsw.Connection, totals: Totals, commit: int) -> None:
    """Store the totals and the number of a commit, in its transaction."""
    connection.executemany(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (("totals", msgspec.msgpack.encode(totals)), ("commits", commit)),
    )


def append(
    connection: apsw.Connection,
    totals: Totals,
    device: int,
    changes: Sequence[Change],
    *,
    is_sealed: bool = False,
) -> None:
    """Append the changes of one batch, in its transaction.

    With `is_sealed`, no envelope will be made from the row, so only the changes of
    shards are stored.
    """
    totals.journal += bool(changes)
    needed = [e for e in changes if not is_sealed or isinstance(e, ShardChange)]
    if not needed:
        return
    encoded = msgspec.msgpack.encode(needed)
    totals.journal_bytes += len(encoded)
    if len(encoded) > _PLAIN_BYTES:
        encoded = zlib.compress(encoded, 1)
    connection.execute(
        "INSERT INTO journal (id, device, changes) VALUES (?, ?, ?)",
        (totals.journal, device, encoded),
    )


def trim(connection: apsw.Connection, totals: Totals) -> None:
    """Delete rows that are frozen and, if they are this device's own, also sealed."""
    connection.execute(
        "DELETE FROM journal WHERE id <= ?1 AND (id <= ?2 OR device != ?3)",
        (totals.frozen_through, totals.sealed_through, OWN_DEVICE),
    )


def replay(connection: apsw.Connection, totals: Totals, shards: Shards) -> list[Change]:
    """At startup, load the updates that are not frozen into the shards.

    Returns this device's changes that are not sealed yet.
    """
    unsealed: list[Change] = []
    for number, device, encoded in connection.execute(
        "SELECT id, device, changes FROM journal ORDER BY id"
    ):
        plain = zlib.decompress(encoded) if encoded.startswith(_ZLIB) else encoded
        changes = msgspec.msgpack.decode(plain, type=list[Change])
        if number > totals.frozen_through:
            for change in changes:
                if isinstance(change, ShardChange):
                    shards.replay(change.shard, change.update)
        if number > totals.sealed_through and device == OWN_DEVICE:
            unsealed += changes
    return unsealed
