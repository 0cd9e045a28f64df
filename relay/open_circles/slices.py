"""Partitions the job queue into slices, which Citus colocates with their circles.

Citus cuts the range of PostgreSQL's hash into equal shards. A slice is a 64th of that
range, and is named by a value whose own hash is in it. So with up to 64 shards (a power
of two), a circle and its jobs are on one machine, and need no other.
"""

from functools import cache
from itertools import count
from struct import unpack
from typing import Final

_BITS: Final = 6
_MASK: Final = 0xFFFFFFFF
_SEED: Final = 0x9E3779B9 + 3923095


def slice_of(key: bytes) -> bytes:
    """Return the name of the slice that has the jobs for a key."""
    return all_slices()[postgres_hash(key) >> 32 - _BITS]


@cache
def all_slices() -> tuple[bytes, ...]:
    """Return the names of all slices, in the order of their ranges."""
    names: dict[int, bytes] = {}
    numbers = count()
    while len(names) < 2**_BITS:
        name = next(numbers).to_bytes(2)
        names.setdefault(postgres_hash(name) >> 32 - _BITS, name)
    return tuple(names[each] for each in sorted(names))


def postgres_hash(key: bytes) -> int:
    """Return PostgreSQL's hash of a `bytea`, unsigned: Bob Jenkins's lookup3."""
    a = b = c = (_SEED + len(key)) & _MASK
    whole = len(key) - len(key) % 12
    for first in range(0, whole, 12):
        x, y, z = unpack("<3I", key[first : first + 12])
        a, b, c = (a + x) & _MASK, (b + y) & _MASK, (c + z) & _MASK
        for bits in (4, 6, 8, 16, 19, 4):
            a, b, c = b, (c + b) & _MASK, ((a - c) & _MASK) ^ _rotated(c, bits)
    x, y, z = unpack("<3I", key[whole:].ljust(12, b"\0"))
    a, b, c = (a + x) & _MASK, (b + y) & _MASK, (c + (z << 8)) & _MASK
    for bits in (14, 11, 25, 16, 4, 14, 24):
        a, b, c = b, ((c ^ b) - _rotated(b, bits)) & _MASK, a
    return int(b)


def _rotated(word: int, bits: int) -> int:
    return (word << bits | word >> 32 - bits) & _MASK
