"""Stores the hash chains of all devices: heads, envelopes, pasts, and misconduct.

A fork (equivocation) is two different envelopes by one device under one number. The
past of a device is how much of all others its last envelope builds on.
Rule: writes belong to the caller's transaction. After the commit the caller calls
`committed` or `advanced`, which update the state in memory.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final

import apsw

from crdt.envelope_log.authorship import mark_of
from crdt.envelopes.payload import KnownHead
from crdt.envelopes.validation import AcceptedEnvelope, Fork
from crdt.ids import DeviceId
from crdt.store.devices import (
    FORMER_DEVICE,
    OWN_DEVICE,
    device_ids,
    device_number,
)
from crdt.vectors import ChainHead

_PRUNE_ROWS: Final = 256

_NOTE_RENAMED: Final = (
    "DELETE FROM authorship WHERE device = ?1",
    "DELETE FROM brought WHERE device = ?1",
    f"UPDATE editor SET device = {FORMER_DEVICE} WHERE device = ?1",  # a constant
    # Keeps this device's envelopes from listing that chain in their causal past.
    (
        "INSERT OR REPLACE INTO past (author, device, sequence)"
        " SELECT 0, device, sequence FROM chain WHERE device = ?1"
    ),
)


class ChainStore:
    """The heads and forks of other devices' chains, and the envelopes of all."""

    def __init__(self, connection: apsw.Connection, own_device: DeviceId) -> None:
        self._connection = connection
        self._own_device = own_device
        self._names: dict[int, DeviceId] = {}
        self._numbers: dict[DeviceId, int] = {}
        self.forks: Sequence[Fork] = ()
        self.heads: Mapping[DeviceId, ChainHead] = {}
        self.unfounded: Mapping[DeviceId, ChainHead] = {}
        """Per device, the last envelope refused for referring to changes outside its
        causal past.
        """
        self._suspected: frozenset[DeviceId] = frozenset()
        self.committed({})
        self.heads = {
            self._names[number]: ChainHead(sequence, digest)
            for number, sequence, digest in self._connection.execute(
                "SELECT device, sequence, hash FROM chain"
            )
        }

    @property
    def disputed(self) -> frozenset[DeviceId]:
        """Devices that are proven or suspected to have signed several histories.

        Suspicions are forgotten at a restart, and then detected again.
        """
        return self._suspected | {fork.device for fork in self.forks}

    def suspect(self, *devices: DeviceId) -> bool:
        """Note that devices seem to have several histories; return if that is new."""
        before = self._suspected
        self._suspected |= set(devices)
        return self._suspected != before

    def device(self, number: int) -> DeviceId:
        return self._names[number]

    def number(self, device: DeviceId) -> int:
        """Return the local number of a device; give it a new one if it has none."""
        number = self._numbers.get(device)
        return device_number(self._connection, device) if number is None else number

    def envelope(self, device: DeviceId, sequence: int) -> bytes | None:
        """Return a stored envelope, None if it is not stored."""
        row = self._connection.execute(
            "SELECT bytes FROM envelope WHERE device = ? AND sequence = ?",
            (self._numbers.get(device, -1), sequence),
        ).fetchone()
        return None if row is None else bytes(row[0])

    def mark(self, device: DeviceId, sequence: int) -> bytes | None:
        """Return the hash prefix of a stored or pruned envelope, None if unknown."""
        return mark_of(self._connection, self._numbers.get(device, -1), sequence)

    def write(
        self,
        accepted: Iterable[AcceptedEnvelope],
        forks: Iterable[Fork],
        now_ms: int,
    ) -> None:
        """Store accepted envelopes, the new heads of their chains, and forks."""
        rows = [(self.number(each.member.device), each) for each in accepted]
        self._connection.executemany(
            "INSERT INTO envelope (device, sequence, bytes) VALUES (?, ?, ?)",
            [(number, each.head.sequence, each.encoded) for number, each in rows],
        )
        self.write_heads({each.member.device: each.head for _, each in rows})
        for fork in forks:
            device = self.number(fork.device)
            self._connection.execute(
                "INSERT OR IGNORE INTO fork (device, sequence, held, other, found_ms)"
                " VALUES (?, ?, ?, ?, ?)",
                (device, fork.sequence, fork.held, fork.other, now_ms),
            )

    def write_past(self, author: DeviceId, past: Sequence[KnownHead]) -> None:
        """Store the causal past of an author's next envelope, before it is merged."""
        if not past:
            return
        self._connection.executemany(
            "INSERT OR REPLACE INTO past (author, device, sequence) VALUES (?, ?, ?)",
            [
                (self.number(author), self.number(known.device), known.sequence)
                for known in past
            ],
        )

    def raise_pasts(
        self, authors: Iterable[DeviceId], heads: Mapping[DeviceId, ChainHead]
    ) -> None:
        """Extend the stored causal past of each author to include `heads`.

        This is for checkpoints, which omit the causal past of each envelope.
        """
        self._connection.executemany(
            "INSERT INTO past (author, device, sequence) VALUES (?1, ?2, ?3)"
            " ON CONFLICT DO UPDATE SET sequence = max(sequence, ?3)",
            [
                (self.number(author), self.number(device), head.sequence)
                for author in authors
                for device, head in heads.items()
                if author != device
            ],
        )

    def write_brought(self, heads: Mapping[DeviceId, ChainHead]) -> None:
        """Store the chain heads that an incoming checkpoint covers.

        Only the prefix of each hash is needed.
        """
        self._connection.executemany(
            "INSERT INTO brought (device, sequence, hash) VALUES (?1, ?2, ?3)"
            " ON CONFLICT (device) DO UPDATE SET sequence = ?2, hash = ?3"
            " WHERE sequence < ?2",
            [
                (self.number(device), head.sequence, head.hash)
                for device, head in heads.items()
                if device != self._own_device
            ],
        )

    def write_unfounded(self, device: DeviceId, envelope: ChainHead) -> None:
        """Record an envelope that refers to changes outside its causal past."""
        self._connection.execute(
            "INSERT OR REPLACE INTO unfounded (device, sequence, hash)"
            " VALUES (?, ?, ?)",
            (self.number(device), envelope.sequence, envelope.hash),
        )

    def note_renamed(self, renamed: Mapping[int, int], sequence: int) -> None:
        """Record that all changes of some devices now have new client ids.

        `renamed` maps a device number to the count of applied statements about it. The
        changes now count as part of this device's envelope `sequence`.
        """
        for device, count in renamed.items():
            for statement in _NOTE_RENAMED:
                self._connection.execute(statement, (device,))
            self._connection.execute(
                "INSERT OR REPLACE INTO renamed (device, count) VALUES (?, ?)",
                (device, count),
            )
            self._connection.execute(
                "UPDATE node_change SET device = ?, sequence = ? WHERE device = ?",
                (OWN_DEVICE, sequence, device),
            )

    def write_heads(self, heads: Mapping[DeviceId, ChainHead]) -> None:
        """Store the heads of other devices' chains."""
        self._connection.executemany(
            "INSERT OR REPLACE INTO chain (device, sequence, hash) VALUES (?, ?, ?)",
            [
                (self.number(device), head.sequence, head.hash)
                for device, head in heads.items()
            ],
        )

    def skip_to(self, heads: Mapping[DeviceId, ChainHead]) -> None:
        """Store the heads that a checkpoint covers; delete the envelopes up to them."""
        self.write_heads(heads)
        self._connection.executemany(
            "DELETE FROM envelope WHERE device = ? AND sequence <= ?",
            [(self.number(device), head.sequence) for device, head in heads.items()],
        )

    def advanced(self, heads: Mapping[DeviceId, ChainHead]) -> None:
        """Update memory after a commit that changed only heads of known devices."""
        self.heads = {**self.heads, **heads}

    def committed(self, heads: Mapping[DeviceId, ChainHead]) -> None:
        """Load the new heads, devices and forks into memory after a commit."""
        self.advanced(heads)
        self._names = {**device_ids(self._connection), OWN_DEVICE: self._own_device}
        self._numbers = {device: number for number, device in self._names.items()}
        self.forks = self._read_forks()
        self.unfounded = {
            self._names[number]: ChainHead(sequence, digest)
            for number, sequence, digest in self._connection.execute(
                "SELECT device, sequence, hash FROM unfounded"
            )
        }

    def prune(self, through: Mapping[DeviceId, int]) -> bool:
        """Delete a batch of envelopes up to these sequences; return if more remain."""
        left = _PRUNE_ROWS
        for device, sequence in through.items():
            self._connection.execute(
                "DELETE FROM envelope WHERE device = ?1 AND sequence IN ("
                "SELECT sequence FROM envelope WHERE device = ?1 AND sequence <= ?2"
                " ORDER BY sequence LIMIT ?3)",
                (self.number(device), sequence, left),
            )
            left -= self._connection.changes()
            if left <= 0:
                return True
        return False

    def erase(self, through: Mapping[DeviceId, int]) -> bool:
        """Prune a batch of envelopes and blank the fork proofs up to these sequences;
        return whether more envelopes are left.
        """
        self._connection.executemany(
            "UPDATE fork SET held = x'', other = x'' WHERE device = ?"
            " AND sequence <= ? + 1",
            [(self.number(device), sequence) for device, sequence in through.items()],
        )
        return self.prune(through)

    def oldest(self, device: DeviceId) -> int | None:
        """Return the number of a device's first envelope that is stored."""
        row = self._connection.execute(
            "SELECT sequence FROM envelope WHERE device = ? ORDER BY sequence",
            (self.number(device),),
        ).fetchone()
        return None if row is None else int(row[0])

    def delete_envelopes(self) -> None:
        """Delete all envelopes, so that other devices get a checkpoint instead."""
        self._connection.execute("DELETE FROM envelope")

    def stored_bytes(self) -> int:
        """Return the size of all envelopes."""
        rows: list[tuple[Any, ...]] = self._connection.execute(
            "SELECT coalesce(sum(length(bytes)), 0) FROM envelope"
        ).fetchall()
        return int(rows[0][0])

    def _read_forks(self) -> list[Fork]:
        return [
            Fork(self._names[number], sequence, held, other)
            for number, sequence, held, other in self._connection.execute(
                "SELECT device, sequence, held, other FROM fork"
            )
        ]
