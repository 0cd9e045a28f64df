"""Seals the pieces that go over a pipe: a TCP connection that only carries pieces.

Specification: docs/protocol/files.md. Both sides got the key over their link, so nobody
else can read or change anything. A pipe carries pieces in one direction.
"""

from typing import Final

from crdt.errors import MalformedError
from crdt.keys.crypto import derive, open_once, seal_once
from transport.file_sync.frames import MAX_FRAME_BYTES

SIZE_BYTES: Final = 4
_TAG_BYTES: Final = 16
_LABEL: Final = "record of a pipe"


class PipeSeal:
    """One end of a pipe. Each record has a number, and so a key of its own."""

    def __init__(self, key: bytes) -> None:
        self._key = key
        self._number = 0

    def seal(self, frame: bytes) -> bytes:
        """Return the next record, with its size in front."""
        sealed = seal_once(self._next_key(), frame)
        return len(sealed).to_bytes(SIZE_BYTES) + sealed

    def open(self, sealed: bytes) -> bytes:
        """Decrypt the next record to its frame, or raise `ForgedError`."""
        return open_once(self._next_key(), sealed)

    def _next_key(self) -> bytes:
        self._number += 1
        return derive(self._key, _LABEL, context=self._number.to_bytes(8))


def record_size(head: bytes) -> int:
    """Return the size of a record from the bytes before it; raise `MalformedError`."""
    size = int.from_bytes(head)
    if not _TAG_BYTES < size <= MAX_FRAME_BYTES + _TAG_BYTES:
        detail = "A record on a pipe has an impossible size; the pipe was closed."
        raise MalformedError(detail)
    return size
