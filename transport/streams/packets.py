"""Length-prefixed framing of packets in a byte stream.

Specification: docs/protocol/relay-link.md.
"""

from typing import Final

from crdt.errors import MalformedError

_SIZE_BYTES: Final = 4


def packed(content: bytes) -> bytes:
    """Return a packet: the size of its content, and the content."""
    return len(content).to_bytes(_SIZE_BYTES) + content


class PacketReader:
    """The bytes that have arrived and are not read yet."""

    __slots__ = ("_arrived",)

    def __init__(self) -> None:
        self._arrived = bytearray()

    def add(self, arrived: bytes) -> None:
        """Add bytes that have arrived."""
        self._arrived += arrived

    def take(self, max_bytes: int) -> bytes | None:
        """Return the content of the next packet, None if it is not complete.

        Raises `MalformedError` if it is empty or larger than `max_bytes`, before it is
        complete.
        """
        if len(self._arrived) < _SIZE_BYTES:
            return None
        end = _SIZE_BYTES + int.from_bytes(self._arrived[:_SIZE_BYTES])
        if not _SIZE_BYTES < end <= _SIZE_BYTES + max_bytes:
            detail = "A message on an encrypted connection has a wrong size."
            raise MalformedError(detail)
        if len(self._arrived) < end:
            return None
        content = bytes(self._arrived[_SIZE_BYTES:end])
        del self._arrived[:end]
        return content
