"""Reads state vectors and delete sets that the Yjs library of this process wrote.

Both grow with each edit of a text, and are read at each save. So they are read without
a step of Python for each byte, and without checks: bytes from outside belong to
`crdt.yjs.update`.
"""

import re
from functools import lru_cache
from typing import Final

from crdt.yjs.rewrite import Deletes, new_deletes
from crdt.yjs.varint import read_number

_NUMBER: Final = re.compile(rb"[\x80-\xff]*[\x00-\x7f]")


def read_state(state_vector: bytes) -> dict[int, int]:
    """Return the number of clocks by client id."""
    numbers = [*map(_number, _NUMBER.findall(state_vector))]
    return dict(zip(numbers[1::2], numbers[2::2], strict=True))


def added_deletes(after: bytes, before: bytes) -> Deletes:
    """Return the deletions that the delete set `after` has beyond `before`."""
    new, old = _ranges(after), _ranges(before)
    return new_deletes(_decoded(new - old), _decoded(old - new))


def _ranges(delete_set: bytes) -> set[tuple[bytes, bytes, bytes]]:
    """Return (client id, first clock, length) of all ranges, still encoded."""
    numbers = iter(_NUMBER.findall(delete_set)[1:])
    return {
        (client, next(numbers), next(numbers))
        for client in numbers
        for _ in range(_number(next(numbers)))
    }


def _decoded(ranges: set[tuple[bytes, bytes, bytes]]) -> Deletes:
    deletes: dict[int, list[tuple[int, int]]] = {}
    for client, first, length in sorted([*map(_number, each)] for each in ranges):
        deletes.setdefault(client, []).append((first, first + length))
    return deletes


@lru_cache(maxsize=8192)
def _number(encoded: bytes) -> int:
    return read_number(encoded, 0)[0]
