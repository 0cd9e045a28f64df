"""Version vectors and chain heads: how many envelopes of each device a replica holds.

Specification: docs/protocol/sync.md. A device that is not in a vector counts as 0.
"""

import hashlib
from collections.abc import Collection, Iterator, Mapping, Set
from typing import Final

import msgspec

from crdt.ids import DeviceId

MAX_SEQUENCE: Final = 2**63 - 1
HASH_BYTES: Final = 32
NO_HASH: Final = bytes(HASH_BYTES)
"""The hash of the previous envelope in a device's first envelope."""

MARK_BYTES: Final = 16
"""Length of the hash prefix that identifies an envelope."""

type VersionVector = Mapping[DeviceId, int]
"""The number of envelopes by device."""
EMPTY_VECTOR: Final[VersionVector] = {}
type LastEnvelope = tuple[DeviceId, int] | None
"""(device, sequence) of the envelope with the last change of a node. The sequence is 0
while the change is not sealed. None if no envelope is noted."""


class ChainHead(msgspec.Struct, frozen=True):
    """The last envelope of one device that a replica holds: the end of a hash chain."""

    sequence: int
    hash: bytes

    @property
    def mark(self) -> bytes:
        """The beginning of the hash, which tells the envelope from others."""
        return self.hash[:MARK_BYTES]


EMPTY_CHAIN: Final = ChainHead(0, NO_HASH)


def advances(old: VersionVector, new: VersionVector) -> dict[DeviceId, int]:
    """Return the entries of `new` that are larger than in `old`."""
    return {
        device: count for device, count in new.items() if count > old.get(device, 0)
    }


def count_missing(held: VersionVector, other: VersionVector) -> int:
    """Return how many of the envelopes in `other` are missing from `held`."""
    if held == other:
        return 0
    return sum(
        count - held.get(device, 0) for device, count in advances(held, other).items()
    )


def covers(held: VersionVector, other: VersionVector) -> bool:
    """Whether `held` includes every envelope in `other`."""
    return all(held.get(device, 0) >= count for device, count in other.items())


def are_equal(left: VersionVector, right: VersionVector) -> bool:
    """Whether both count the same envelopes."""
    return left == right or (covers(left, right) and covers(right, left))


def merged(vector: VersionVector, other: VersionVector) -> VersionVector:
    """Return the larger count of each device."""
    return {
        device: max(vector.get(device, 0), other.get(device, 0))
        for device in {*vector, *other}
    }


def held_by_all(
    vector: VersionVector,
    readers: Collection[DeviceId],
    held: Mapping[DeviceId, VersionVector],
) -> VersionVector:
    """Return the part of `vector` that all readers hold.

    `held` are the version vectors of the devices.
    """
    return {
        device: min(
            [
                own,
                *(held.get(reader, EMPTY_VECTOR).get(device, 0) for reader in readers),
            ]
        )
        for device, own in vector.items()
    }


def safe_on(
    changes: Collection[LastEnvelope],
    floor: VersionVector | None,
    held: Mapping[DeviceId, VersionVector],
) -> list[int]:
    """Return how many other devices hold the present version of each of some nodes.

    `changes` are their last ones. A node without one has not changed since `floor`.
    `held` are the version vectors of the other devices.
    """
    if floor is None:
        return [0] * len(changes)
    peers = [(vector, advances(vector, floor).keys()) for vector in held.values()]
    return [sum(_has_change(change, *peer) for peer in peers) for change in changes]


def _has_change(
    change: LastEnvelope, vector: VersionVector, lacking: Set[DeviceId]
) -> bool:
    """Whether the device with `vector` has a node's last change. `lacking` names the
    authors of older envelopes that it lacks.
    """
    if change is None:
        return not lacking
    device, sequence = change
    return 0 < sequence <= vector.get(device, 0) and lacking <= {device}


def round_robin(
    vector: VersionVector, after: DeviceId | None
) -> Iterator[tuple[DeviceId, int]]:
    """Yield all entries once, sorted by id, starting behind the id `after`."""
    entries = sorted(vector.items())
    later = [entry for entry in entries if after is not None and entry[0] > after]
    yield from later
    yield from entries[: len(entries) - len(later)]


def vector_hash(vector: VersionVector) -> bytes:
    """Return SHA-256 over the sorted entries that are not 0."""
    entries = sorted(entry for entry in vector.items() if entry[1])
    return hashlib.sha256(msgspec.msgpack.encode(entries)).digest()
